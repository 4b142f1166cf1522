// Properties files, encodings, secrets, and files of no known kind.

#include "tests/sim/scenario/config_files/read_back.h"
#include "tests/support/paths.h"

#include <filesystem>
#include <fstream>
#include <sstream>

namespace brokerscope::sim::config_files {
namespace {

std::string with_replaced(std::string text, std::string_view from, std::string_view to) {
    for (std::size_t at = text.find(from); at != std::string::npos;
         at = text.find(from, at + to.size()))
        text.replace(at, from.size(), to);
    return text;
}

std::string as_utf16(std::string_view ascii, bool big_endian) {
    std::string bytes;
    for (const char c : ascii) bytes += big_endian ? std::string{'\0', c} : std::string{c, '\0'};
    return bytes;
}

TEST(ConfigFiles, every_sample_reads_the_same_however_it_was_saved) {
    int samples = 0;
    for (const auto& sample :
         std::filesystem::directory_iterator(source_path("tests/inputs/files/configs"))) {
        std::ostringstream content;
        content << std::ifstream(sample.path()).rdbuf();
        const std::string text = content.str();
        const std::string path = sample.path().filename();
        const std::string expected = values_of(parsed(path, text));
        for (const std::string& saved :
             {with_replaced(text, "\n", "\r\n"), with_replaced(text, "\n", "\r"),
              "\xef\xbb\xbf" + text, "\xff\xfe" + as_utf16(text, false),
              "\xfe\xff" + as_utf16(text, true), as_utf16(text, false), "# caf\xe9\n" + text,
              with_replaced(text, "\n", " \t\n"), with_replaced(text, "=", ": "),
              with_replaced(text, "=", "\t=\t"), with_replaced(text, "=", " = \\\n    "),
              text.substr(0, text.size() - 1)})
            EXPECT_EQ(values_of(parsed(path, saved)), expected) << path << "\n" << saved;
        // Spring, Compose and Kubernetes all reject a tab as YAML's indentation.
        if (const std::string tabbed = with_replaced(text, "  ", "\t");
            path.ends_with(".yaml") || path.ends_with(".yml")) {
            EXPECT_THAT(error_of(path, tabbed), HasSubstr("indent with spaces, not tabs")) << path;
        } else {
            EXPECT_EQ(values_of(parsed(path, tabbed)), expected) << path;
        }
        ++samples;
    }
    EXPECT_GE(samples, 6);
}

TEST(ConfigFiles, properties_follow_javas_syntax) {
    const ConfigFile file = parsed("p.properties",
                                   "! acks=0\n"
                                   "# a comment does not continue \\\n"
                                   "acks 1\n"
                                   "  linger.ms:=5\n"
                                   "retr\\\n   ies = 1\\\n  2\n"
                                   "client.id=a\\\\\n"
                                   "batch\\.size=\\u0031\\u0030\n"
                                   "x.y=\\ud83d\\ude00\\t\\q caf\xe9 # kept\n"
                                   "enable.idempotence=FALSE  \n"
                                   "acks=all\\");
    EXPECT_EQ(listed(file.producer),
              "linger.ms==5 retries=12 client.id=a\\ batch.size=10 x.y=😀\tq café # kept "
              "enable.idempotence=false acks=all");
    EXPECT_EQ(spell_setting(file, ConfigRole::producer, "retries", "9").line, 5);
    EXPECT_THAT(error_of("p", "acks=1\nx.y=C:\\users"), HasSubstr("p:2: malformed \\uXXXX"));
}

TEST(ConfigFiles, the_kind_follows_from_the_keys) {
    const auto kind = [](std::string_view text) { return to_string(parsed("x", text).kind); };
    EXPECT_EQ(kind("broker.id=1\ncompression.type=lz4"), "broker");
    EXPECT_EQ(kind("bootstrap.servers=a:1\nacks=1\nmin.insync.replicas=2"), "producer");
    EXPECT_EQ(kind("group.id=g"), "consumer");
    EXPECT_EQ(kind("bootstrap.servers=a:1\nsession.timeout.ms=45000"), "client");
    EXPECT_EQ(kind("sasl.mechanisms=PLAIN\nmessage.max.bytes=5"), "librdkafka");
    EXPECT_EQ(kind("spring.kafka.producer.acks=1"), "spring");
    EXPECT_EQ(kind("KAFKA_MIN_INSYNC_REPLICAS=\"2\""), "compose");
    EXPECT_EQ(kind("{\"acks\": 1}"), "producer");
}

TEST(ConfigFiles, a_shared_client_file_is_split_by_role) {
    const ConfigFile file =
        parsed("x", "topic.request.required.acks=1\ngroup.id=g\nsocket.timeout.ms=5\n");
    EXPECT_EQ(listed(file.producer), "request.required.acks=1 socket.timeout.ms=5");
    EXPECT_EQ(listed(file.consumer), "group.id=g socket.timeout.ms=5");
    EXPECT_EQ(spell_setting(file, ConfigRole::producer, "request.required.acks", "all").text,
              "topic.request.required.acks=all");
}

TEST(ConfigFiles, a_broker_has_an_id_a_rack_and_its_quorum) {
    const ConfigFile file =
        parsed("x",
               "node.id=7\nbroker.rack=a\nprocess.roles=broker,controller\n"
               "controller.quorum.voters=7@a:1,8@b:1,9@c:1\nnum.partitions=${N}\n");
    ASSERT_EQ(file.brokers.size(), 1U);
    EXPECT_EQ(file.brokers[0].id, 7);
    EXPECT_EQ(file.brokers[0].rack, "a");
    EXPECT_EQ(file.voters, 3);
    ASSERT_EQ(file.placeholders.size(), 1U);
    EXPECT_EQ(file.placeholders[0].variable, "N");
    EXPECT_EQ(find_setting(file.brokers[0].settings, "num.partitions"), nullptr);
}

TEST(ConfigFiles, secrets_never_leave_the_reader) {
    for (const std::string_view text : {
             "acks=1\nssl.key.password=hunter2",
             "acks=1\nsasl.jaas.config=x.PlainLoginModule required \\\n password=\"hunter2\";",
             "acks=1\nsasl.jaas.config=x.PlainLoginModule required\n user_bob=\"hunter2\";",
             "acks=1\nssl.keystore.key=-----BEGIN KEY-----\nMIIhunter2=\nhunter2.more",
             "acks=1\\\nssl.key.password=hunter2",
             "acks=1\nschema.registry.url=https://bob:hunter2@example.org",
             "acks=1\nbasic.auth.user.info=bob:hunter2",
             "broker.id=1\nlistener.name.a.plain.sasl.jaas.config=hunter2",
             "db.password=hunter2\nspring.kafka.consumer.group-id=${db.password}",
             "spring.kafka.ssl.key-password=${KEY:hunter2}",
             "spring:\n  kafka:\n    ssl:\n      key-password: *hunter2",
             "services:\n k:\n  image: kafka\n  environment: [KAFKA_CLIENT_PASSWORDS=hunter2]",
             "services:\n k:\n  image: kafka\n  environment: [KAFKA_OPTS=-Dx=hunter2]",
         })
        EXPECT_THAT(everything_in("x", text), Not(HasSubstr("hunter2"))) << text;
    EXPECT_THAT(parsed("x", "acks=1\nssl.key.password=a\nstray").ignored,
                ElementsAre("ssl.key.password", "line 3"));
}

TEST(ConfigFiles, another_file_gets_the_list_of_kinds) {
    for (const std::string_view text : {std::string_view(""), std::string_view("hello world"),
                                        std::string_view("log4j.rootLogger=INFO"),
                                        std::string_view("\x7f"
                                                         "ELF\0\0\0",
                                                         7),
                                        std::string_view("apiVersion: v1\nkind: Pod"),
                                        std::string_view("services:\n  db: {image: postgres}"),
                                        std::string_view("group.id=connect\nkey.converter=x")})
        EXPECT_THAT(error_of("x", text), HasSubstr(supported_kinds())) << text;
    EXPECT_THAT(error_of("x.yaml", "scenario: a\ncluster: {}"), HasSubstr("sweep --faults"));
    EXPECT_THAT(error_of("x.yaml", "a: [\n"), HasSubstr("invalid YAML"));
    EXPECT_THAT(error_of("x.yaml", "a:\n  b:\n\tc: 1\n    d: 2"),
                HasSubstr("3: invalid YAML: indent"));
    EXPECT_THAT(error_of("x.yaml", ","), HasSubstr("invalid YAML"));
    EXPECT_THAT(error_of("x.yaml", "a: 1\n{{- if .Values.b }}"),
                HasSubstr("x.yaml:2: this is a template"));
    EXPECT_FALSE(read_config_file(source_path()).has_value());
}

TEST(ConfigFiles, aliases_cannot_exhaust_memory) {
    std::string text = "a0: &a0 [x, x]\n";
    for (int i = 1; i < 40; ++i)
        text += with_replaced(with_replaced("aN: &aN [*aM, *aM]\n", "N", std::to_string(i)), "M",
                              std::to_string(i - 1));
    EXPECT_THAT(error_of("x.yaml", text), HasSubstr("too large"));
}

}  // namespace
}  // namespace brokerscope::sim::config_files
