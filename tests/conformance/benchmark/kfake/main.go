// Serves three kfake brokers on the given loopback ports until it is killed.
package main

import (
	"log"
	"os"
	"strconv"

	"github.com/twmb/franz-go/pkg/kfake"
)

func main() {
	var ports []int
	for _, argument := range os.Args[1:] {
		port, err := strconv.Atoi(argument)
		if err != nil {
			log.Fatal(err)
		}
		ports = append(ports, port)
	}
	// Kafka's admin client cannot read kfake's CreateTopics response, so the topics exist already.
	load, ping := kfake.SeedTopics(3, "load"), kfake.SeedTopics(1, "ping")
	if _, err := kfake.NewCluster(kfake.Ports(ports...), load, ping); err != nil {
		log.Fatal(err)
	}
	select {}
}
