/* A program on librdkafka that writes and then reads small records, as fast as it can; and librdkafka's own
 * mock cluster, for comparison, in a process of its own.
 *
 *     speed load BOOTSTRAP TOPIC PARTITIONS RECORDS    prints the seconds of writing and of reading
 *     speed mock BROKERS PARTITIONS REPLICAS TOPIC     prints its bootstrap.servers; ends with stdin
 */
#include <librdkafka/rdkafka.h>
#include <librdkafka/rdkafka_mock.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

static char why[512];

static void must(int holds, const char* what) {
    if (holds) return;
    fprintf(stderr, "%s: %s\n", what, why);
    exit(1);
}

static double now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return (double)time.tv_sec + (double)time.tv_nsec / 1e9;
}

static rd_kafka_t* client(rd_kafka_type_t type, const char* const* settings) {
    rd_kafka_conf_t* conf = rd_kafka_conf_new();
    for (; *settings; settings += 2)
        must(rd_kafka_conf_set(conf, settings[0], settings[1], why, sizeof why) == RD_KAFKA_CONF_OK,
             settings[0]);
    rd_kafka_t* made = rd_kafka_new(type, conf, why, sizeof why);
    must(made != NULL, "a client");
    return made;
}

static double write_all(const char* bootstrap, const char* topic, int partitions, int records) {
    const char* settings[] = {"bootstrap.servers", bootstrap, "client.id", "writer", "linger.ms", "5",
                              "queue.buffering.max.messages", "1000000", "acks", "all", NULL};
    rd_kafka_t* producer = client(RD_KAFKA_PRODUCER, settings);
    rd_kafka_topic_t* to = rd_kafka_topic_new(producer, topic, NULL);
    char value[100];
    memset(value, 'x', sizeof value);
    const double began = now();
    for (int i = 0; i < records; ++i) {
        snprintf(value, sizeof value, "%d", i);
        must(rd_kafka_produce(to, i % partitions, RD_KAFKA_MSG_F_COPY, value, sizeof value, NULL, 0,
                              NULL) == 0, "produce");
    }
    must(rd_kafka_flush(producer, 120000) == RD_KAFKA_RESP_ERR_NO_ERROR, "flush");
    const double took = now() - began;
    rd_kafka_topic_destroy(to);
    rd_kafka_destroy(producer);
    return took;
}

static double read_all(const char* bootstrap, const char* topic, int partitions, int records) {
    const char* settings[] = {"bootstrap.servers", bootstrap, "client.id", "reader", "group.id",
                              "speed", "enable.auto.commit", "false",
                              /* More than there are: else it pauses for a second now and then. */
                              "queued.min.messages", "10000000", NULL};
    rd_kafka_t* consumer = client(RD_KAFKA_CONSUMER, settings);
    rd_kafka_topic_partition_list_t* all = rd_kafka_topic_partition_list_new(partitions);
    for (int i = 0; i < partitions; ++i)
        rd_kafka_topic_partition_list_add(all, topic, i)->offset = 0;
    rd_kafka_queue_t* queue = rd_kafka_queue_get_consumer(consumer);
    const double began = now();
    must(rd_kafka_assign(consumer, all) == RD_KAFKA_RESP_ERR_NO_ERROR, "assign");
    rd_kafka_message_t* some[1000];
    for (int seen = 0; seen < records;) {
        const ssize_t count = rd_kafka_consume_batch_queue(queue, 1000, some, 1000);
        for (ssize_t i = 0; i < count; ++i) {
            seen += some[i]->err == RD_KAFKA_RESP_ERR_NO_ERROR;
            rd_kafka_message_destroy(some[i]);
        }
        must(now() - began < 120, "reading");
    }
    const double took = now() - began;
    rd_kafka_queue_destroy(queue);
    rd_kafka_topic_partition_list_destroy(all);
    rd_kafka_consumer_close(consumer);
    rd_kafka_destroy(consumer);
    return took;
}

static void mock(int brokers, int partitions, int replicas, const char* topic) {
    const char* settings[] = {NULL};
    rd_kafka_t* host = client(RD_KAFKA_PRODUCER, settings);
    rd_kafka_mock_cluster_t* cluster = rd_kafka_mock_cluster_new(host, brokers);
    must(rd_kafka_mock_topic_create(cluster, topic, partitions, replicas) == 0, topic);
    puts(rd_kafka_mock_cluster_bootstraps(cluster));
    fflush(stdout);
    while (getchar() != EOF) {}
    rd_kafka_mock_cluster_destroy(cluster);
    rd_kafka_destroy(host);
}

int main(int count, char** words) {
    if (count == 6 && strcmp(words[1], "load") == 0) {
        const double written = write_all(words[2], words[3], atoi(words[4]), atoi(words[5]));
        printf("%.3f %.3f\n", written, read_all(words[2], words[3], atoi(words[4]), atoi(words[5])));
    } else if (count == 6 && strcmp(words[1], "mock") == 0) {
        mock(atoi(words[2]), atoi(words[3]), atoi(words[4]), words[5]);
    } else {
        fputs("speed load BOOTSTRAP TOPIC PARTITIONS RECORDS | speed mock BROKERS PARTITIONS REPLICAS TOPIC\n",
              stderr);
        return 2;
    }
    return 0;
}
