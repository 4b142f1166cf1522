// A billing service with franz-go. See ../../services.py for its modes.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"os/signal"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

var mode = os.Args[1]

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func bill(client *kgo.Client, order *kgo.Record) {
	time.Sleep(5 * time.Millisecond)
	name := "charges/" + string(order.Value)
	if mode == "not-idempotent" {
		name += fmt.Sprintf(".%d", time.Now().UnixNano())
	}
	check(os.WriteFile(name, nil, 0o600))
	invoice := &kgo.Record{Topic: "invoices", Value: order.Value}
	client.Produce(context.Background(), invoice, func(_ *kgo.Record, err error) {
		if mode != "ignores-send-errors" {
			check(err)
		}
	})
}

// handle bills one batch. `running` ends with SIGTERM.
func handle(running context.Context, client *kgo.Client, orders kgo.Fetches) {
	ctx := context.Background()
	if mode == "offsets-outside" {
		check(client.BeginTransaction())
	}
	orders.EachRecord(func(order *kgo.Record) { bill(client, order) })
	if mode != "no-flush" || running.Err() == nil {
		check(client.Flush(ctx))
	}
	if mode == "offsets-outside" {
		check(client.EndTransaction(ctx, kgo.TryCommit))
	}
}

func poll(running context.Context, client *kgo.Client) kgo.Fetches {
	orders := client.PollRecords(running, 10)
	if err := orders.Err(); !errors.Is(err, context.Canceled) {
		check(err)
	}
	return orders
}

func runInTransactions(running context.Context, options []kgo.Opt) {
	session, err := kgo.NewGroupTransactSession(options...)
	check(err)
	defer session.Close()
	for running.Err() == nil {
		orders := poll(running, session.Client())
		if orders.NumRecords() == 0 {
			continue
		}
		check(session.Begin())
		handle(running, session.Client(), orders)
		_, err := session.End(context.Background(), kgo.TryCommit)
		check(err)
	}
}

func runWithPool(running context.Context, consumer, producer *kgo.Client) {
	queue := make(chan *kgo.Record, 1000)
	var workers sync.WaitGroup
	for range 2 {
		workers.Go(func() {
			for order := range queue {
				time.Sleep(50 * time.Millisecond)
				bill(producer, order)
			}
		})
	}
	for running.Err() == nil {
		poll(running, consumer).EachRecord(func(order *kgo.Record) { queue <- order })
	}
	close(queue)
	workers.Wait()
	check(producer.Flush(context.Background()))
}

func main() {
	running, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	check(os.MkdirAll("charges", 0o700))
	seeds := kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")...)
	producing := []kgo.Opt{seeds}
	consuming := []kgo.Opt{seeds, kgo.ConsumerGroup("billing"), kgo.ConsumeTopics("orders")}
	transactional := kgo.TransactionalID("billing-" + os.Getenv("BROKERSCOPE_INSTANCE"))
	switch mode {
	case "transactional":
		runInTransactions(running, append(consuming, transactional))
		return
	case "offsets-outside":
		producing = append(producing, transactional)
	}
	if mode != "thread-pool" {
		consuming = append(consuming, kgo.DisableAutoCommit())
	}
	producer, err := kgo.NewClient(producing...)
	check(err)
	consumer, err := kgo.NewClient(consuming...)
	check(err)
	defer consumer.Close()
	if mode == "thread-pool" {
		runWithPool(running, consumer, producer)
		return
	}
	for running.Err() == nil {
		orders := poll(running, consumer)
		if orders.NumRecords() == 0 {
			continue
		}
		if mode == "commits-first" {
			check(consumer.CommitUncommittedOffsets(context.Background()))
		}
		handle(running, producer, orders)
		check(consumer.CommitUncommittedOffsets(context.Background()))
	}
}
