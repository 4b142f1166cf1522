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
	cluster, err := kfake.NewCluster(kfake.Ports(ports...), load, ping)
	if err != nil {
		log.Fatal(err)
	}
	// Each broker leads one partition, as on the other servers. kfake draws leaders at random, and
	// a producer needs fewer requests when two partitions share one.
	for partition := range int32(len(ports)) {
		if err := cluster.MoveTopicPartition("load", partition, partition); err != nil {
			log.Fatal(err)
		}
	}
	select {}
}
