/* librdkafka as a peer; peer.py says what is asked of it and how it answers. */
#include <librdkafka/rdkafka.h>
#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { WORDS_MAX = 300, LINE_MAX_BYTES = 1 << 20, ANSWER_MS = 20000 };

static const char* bootstrap;
static const char* client_id;
static rd_kafka_t* admin;
static rd_kafka_t* consumer;

static void die(const char* what, const char* why) {
    fprintf(stderr, "librdkafka peer: %s: %s\n", what, why);
    exit(2);
}

static rd_kafka_conf_t* settings(const char* first, ...) {
    rd_kafka_conf_t* conf = rd_kafka_conf_new();
    char why[300];
    va_list rest;
    rd_kafka_conf_set(conf, "bootstrap.servers", bootstrap, why, sizeof why);
    rd_kafka_conf_set(conf, "client.id", client_id, why, sizeof why);
    va_start(rest, first);
    for (const char* name = first; name != NULL; name = va_arg(rest, const char*))
        if (rd_kafka_conf_set(conf, name, va_arg(rest, const char*), why, sizeof why) !=
            RD_KAFKA_CONF_OK)
            die(name, why);
    va_end(rest);
    return conf;
}

static rd_kafka_t* start(rd_kafka_type_t type, rd_kafka_conf_t* conf) {
    char why[300];
    rd_kafka_t* made = rd_kafka_new(type, conf, why, sizeof why);
    if (made == NULL) die("rd_kafka_new", why);
    return made;
}

static void done(const char* command) { printf("{\"done\": \"%s\"}\n", command); }
/* No text of librdkafka's has a quotation mark or a backslash. */
static void failed(const char* command, const char* why) {
    printf("{\"failed\": \"%s\", \"why\": \"%s\"}\n", command, why);
}
static void outcome(const char* command, rd_kafka_resp_err_t error) {
    if (error) return failed(command, rd_kafka_err2name(error));
    done(command);
}

/* --- Records as text. */

static void print_hex(const void* bytes, size_t size) {
    if (bytes == NULL) {
        putchar('-');
        return;
    }
    for (size_t i = 0; i < size; ++i) printf("%02x", ((const unsigned char*)bytes)[i]);
}

/* In place; NULL for "-". */
static char* read_hex(char* text, size_t* size) {
    *size = 0;
    if (strcmp(text, "-") == 0) return NULL;
    for (char* at = text; at[0] && at[1]; at += 2) {
        const char digits[3] = {at[0], at[1], 0};
        text[(*size)++] = (char)strtol(digits, NULL, 16);
    }
    return text;
}

static void tell(const rd_kafka_message_t* message) {
    rd_kafka_timestamp_type_t type;
    rd_kafka_headers_t* headers = NULL;
    printf("{\"offset\": %lld, \"record\": \"%d:%lld:", (long long)message->offset,
           (int)message->partition, (long long)rd_kafka_message_timestamp(message, &type));
    print_hex(message->key, message->key_len);
    putchar(':');
    print_hex(message->payload, message->len);
    putchar(':');
    if (rd_kafka_message_headers(message, &headers) == RD_KAFKA_RESP_ERR_NO_ERROR) {
        const char* name;
        const void* value;
        size_t size;
        for (size_t i = 0; !rd_kafka_header_get_all(headers, i, &name, &value, &size); ++i) {
            printf("%s%s=", i ? "," : "", name);
            print_hex(value, size);
        }
    }
    printf("\"}\n");
}

/* --- Commands. */

/* Its answer: into the place that the message names. */
static void on_delivered(rd_kafka_t* producer, const rd_kafka_message_t* message, void* unused) {
    (void)producer;
    (void)unused;
    *(int64_t*)message->_private = message->err ? -(int64_t)1000 + message->err : message->offset;
}

static rd_kafka_resp_err_t send_one(rd_kafka_t* producer, const char* topic, char* record,
                                    int64_t* offset) {
    char* part[5];
    size_t key_size, value_size;
    for (int i = 0; i < 5; ++i) part[i] = strsep(&record, ":");
    char* key = read_hex(part[2], &key_size);
    char* value = read_hex(part[3], &value_size);
    rd_kafka_headers_t* headers = rd_kafka_headers_new(4);
    for (char* header; (header = strsep(&part[4], ",")) != NULL && *header;) {
        const char* name = strsep(&header, "=");
        size_t size;
        char* content = read_hex(header, &size);
        rd_kafka_header_add(headers, name, -1, content, (ssize_t)size);
    }
    return rd_kafka_producev(
        producer, RD_KAFKA_V_TOPIC(topic), RD_KAFKA_V_PARTITION(atoi(part[0])),
        RD_KAFKA_V_TIMESTAMP(atoll(part[1])), RD_KAFKA_V_KEY(key, key_size),
        RD_KAFKA_V_VALUE(value, value_size), RD_KAFKA_V_HEADERS(headers),
        RD_KAFKA_V_OPAQUE(offset), RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY), RD_KAFKA_V_END);
}

static void do_send(char** words, int count) {
    const int is_single = strstr(words[2], "singly") != NULL;
    char* how = words[2];
    const char* idempotence = strstr(how, "idempotent") ? "true" : "false";
    rd_kafka_conf_t* conf =
        settings("compression.codec", strsep(&how, "+"), "enable.idempotence", idempotence,
                 "linger.ms", is_single ? "0" : "20", "message.timeout.ms", "20000", NULL);
    rd_kafka_conf_set_dr_msg_cb(conf, on_delivered);
    rd_kafka_t* producer = start(RD_KAFKA_PRODUCER, conf);
    int64_t offsets[WORDS_MAX];
    for (int i = 3; i < count; ++i) {
        offsets[i] = -2;
        const rd_kafka_resp_err_t error = send_one(producer, words[1], words[i], &offsets[i]);
        if (error) offsets[i] = -(int64_t)1000 + error;
        if (is_single) rd_kafka_flush(producer, ANSWER_MS);
    }
    rd_kafka_flush(producer, ANSWER_MS);
    printf("{\"done\": \"send\", \"sent\": [");
    for (int i = 3; i < count; ++i) printf("%s%lld", i > 3 ? ", " : "", (long long)offsets[i]);
    printf("]}\n");
    rd_kafka_destroy(producer);
}

/* Answers with what becomes of the one topic that was asked for. */
static void topic_outcome(const char* command, rd_kafka_queue_t* queue) {
    rd_kafka_event_t* event = rd_kafka_queue_poll(queue, ANSWER_MS);
    rd_kafka_resp_err_t error = RD_KAFKA_RESP_ERR__TIMED_OUT;
    if (event) {
        const rd_kafka_CreateTopics_result_t* made = rd_kafka_event_CreateTopics_result(event);
        const rd_kafka_DeleteTopics_result_t* gone = rd_kafka_event_DeleteTopics_result(event);
        size_t count = 0;
        const rd_kafka_topic_result_t** results =
            made ? rd_kafka_CreateTopics_result_topics(made, &count)
                 : rd_kafka_DeleteTopics_result_topics(gone, &count);
        error = count ? rd_kafka_topic_result_error(results[0]) : rd_kafka_event_error(event);
        rd_kafka_event_destroy(event);
    }
    outcome(command, error);
    rd_kafka_queue_destroy(queue);
}

static void do_create(char** words) {
    char why[300];
    rd_kafka_queue_t* queue = rd_kafka_queue_new(admin);
    rd_kafka_NewTopic_t* topic =
        rd_kafka_NewTopic_new(words[1], atoi(words[2]), 3, why, sizeof why);
    rd_kafka_CreateTopics(admin, &topic, 1, NULL, queue);
    rd_kafka_NewTopic_destroy(topic);
    topic_outcome("create", queue);
}

static void do_delete(char** words) {
    rd_kafka_queue_t* queue = rd_kafka_queue_new(admin);
    rd_kafka_DeleteTopic_t* topic = rd_kafka_DeleteTopic_new(words[1]);
    rd_kafka_DeleteTopics(admin, &topic, 1, NULL, queue);
    rd_kafka_DeleteTopic_destroy(topic);
    topic_outcome("delete", queue);
}

static void do_topics(void) {
    const struct rd_kafka_metadata* all;
    const rd_kafka_resp_err_t error = rd_kafka_metadata(admin, 1, NULL, &all, ANSWER_MS);
    if (error) return outcome("topics", error);
    printf("{\"done\": \"topics\", \"topics\": [");
    for (int i = 0; i < all->topic_cnt; ++i)
        printf("%s\"%s\"", i ? ", " : "", all->topics[i].topic);
    printf("]}\n");
    rd_kafka_metadata_destroy(all);
}

static void do_offset(char** words) {
    /* rd_kafka_offsets_for_times() goes on asking the leader that it remembers. */
    const struct rd_kafka_metadata* fresh;
    if (!rd_kafka_metadata(admin, 1, NULL, &fresh, ANSWER_MS)) rd_kafka_metadata_destroy(fresh);
    rd_kafka_topic_partition_list_t* asked = rd_kafka_topic_partition_list_new(1);
    rd_kafka_topic_partition_list_add(asked, words[1], atoi(words[2]))->offset = atoll(words[3]);
    const rd_kafka_resp_err_t error = rd_kafka_offsets_for_times(admin, asked, ANSWER_MS);
    if (error)
        outcome("offset", error);
    else  /* RD_KAFKA_OFFSET_END: nothing is as late as that */
        printf("{\"done\": \"offset\", \"offset\": %lld}\n", (long long)asked->elems[0].offset);
    rd_kafka_topic_partition_list_destroy(asked);
}

static void on_rebalance(rd_kafka_t* rk, rd_kafka_resp_err_t what,
                         rd_kafka_topic_partition_list_t* partitions, void* unused) {
    (void)unused;
    const int is_given = what == RD_KAFKA_RESP_ERR__ASSIGN_PARTITIONS;
    rd_kafka_assign(rk, is_given ? partitions : NULL);
    printf("{\"assigned\": [");
    for (int i = 0; is_given && i < partitions->cnt; ++i)
        printf("%s%d", i ? ", " : "", (int)partitions->elems[i].partition);
    printf("]}\n");
}

static void do_join(char** words) {
    rd_kafka_conf_t* conf = settings(
        "group.id", words[1], "auto.offset.reset", "earliest",
        "enable.auto.commit", "false", "session.timeout.ms", "6000", "heartbeat.interval.ms",
        "300", "topic.metadata.refresh.interval.ms", "1000", NULL);
    rd_kafka_conf_set_rebalance_cb(conf, on_rebalance);
    consumer = start(RD_KAFKA_CONSUMER, conf);
    rd_kafka_poll_set_consumer(consumer);
    rd_kafka_topic_partition_list_t* topics = rd_kafka_topic_partition_list_new(1);
    rd_kafka_topic_partition_list_add(topics, words[2], RD_KAFKA_PARTITION_UA);
    outcome("join", rd_kafka_subscribe(consumer, topics));
    rd_kafka_topic_partition_list_destroy(topics);
}

static void do_commit(void) {
    const rd_kafka_resp_err_t error = rd_kafka_commit(consumer, NULL, 0);
    outcome("commit", error == RD_KAFKA_RESP_ERR__NO_OFFSET ? RD_KAFKA_RESP_ERR_NO_ERROR : error);
}

static void do_leave(void) {
    const rd_kafka_resp_err_t error = rd_kafka_consumer_close(consumer);
    rd_kafka_destroy(consumer);
    consumer = NULL;
    outcome("leave", error);
}

static void run(char* line) {
    char* words[WORDS_MAX] = {0};
    int count = 0;
    while (count < WORDS_MAX && (words[count] = strsep(&line, "\t")) != NULL) ++count;
    const char* command = words[0];
    if (strcmp(command, "create") == 0) do_create(words);
    else if (strcmp(command, "delete") == 0) do_delete(words);
    else if (strcmp(command, "topics") == 0) do_topics();
    else if (strcmp(command, "send") == 0) do_send(words, count);
    else if (strcmp(command, "offset") == 0) do_offset(words);
    else if (strcmp(command, "join") == 0) do_join(words);
    else if (strcmp(command, "commit") == 0) do_commit();
    else if (strcmp(command, "leave") == 0) do_leave();
    else failed(command, "no such command");
}

/* One line, if there is one now (or, without a consumer to serve, as soon as there is). */
static char* next_line(void) {
    static char buffer[LINE_MAX_BYTES];
    static size_t used, taken;
    while (1) {
        char* end = memchr(buffer + taken, '\n', used - taken);
        if (end != NULL) {
            char* line = buffer + taken;
            *end = 0;
            taken = (size_t)(end - buffer) + 1;
            return line;
        }
        memmove(buffer, buffer + taken, used - taken);
        used -= taken;
        taken = 0;
        struct pollfd input = {.fd = STDIN_FILENO, .events = POLLIN};
        if (poll(&input, 1, consumer ? 0 : -1) <= 0) return NULL;
        const ssize_t size = read(STDIN_FILENO, buffer + used, sizeof buffer - used);
        if (size <= 0) {
            if (consumer) do_leave();
            rd_kafka_destroy(admin);
            exit(0);
        }
        used += (size_t)size;
    }
}

static void print_about(void) {
    const char* const codecs[] = {"gzip", "snappy", "lz4", "zstd"};
    char features[300];
    size_t size = sizeof features;
    rd_kafka_conf_t* conf = rd_kafka_conf_new();
    rd_kafka_conf_get(conf, "builtin.features", features, &size);
    rd_kafka_conf_destroy(conf);
    printf("{\"library\": \"librdkafka %s\", \"lacks\": [], \"codecs\": [\"none\"",
           rd_kafka_version_str());
    for (int i = 0; i < 4; ++i)
        if (strstr(features, codecs[i]) != NULL) printf(", \"%s\"", codecs[i]);
    printf("]}\n");
}

int main(int count, char** words) {
    if (count != 3) die("usage", "BOOTSTRAP CLIENT_ID");
    bootstrap = words[1];
    client_id = words[2];
    setvbuf(stdout, NULL, _IOLBF, 0);
    admin = start(RD_KAFKA_PRODUCER, settings(NULL));
    print_about();
    while (1) {
        char* line = next_line();
        if (line != NULL) run(line);
        if (consumer == NULL) continue;
        rd_kafka_message_t* message = rd_kafka_consumer_poll(consumer, 20);
        if (message == NULL) continue;
        if (message->err)
            fprintf(stderr, "librdkafka peer: %s\n", rd_kafka_message_errstr(message));
        else
            tell(message);
        rd_kafka_message_destroy(message);
    }
}
