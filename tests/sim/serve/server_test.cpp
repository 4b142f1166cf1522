// Programs from outside, by real sockets and without: what they do is what a recording does again.

#include "sim/serve/server.h"
#include "core/protocol/api_versions.h"
#include "core/protocol/partitions/fetch.h"
#include "core/protocol/partitions/metadata.h"
#include "sim/run/guests/guest_recording.h"
#include "sim/session/inspect/topic_content.h"
#include "tests/sim/serve/played.h"
#include "tests/support/real_client.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <thread>

namespace brokerscope::sim {
namespace {

using test::frame;
using test::order;
using test::RealClient;

TEST(Guests, are_told_where_brokers_are_for_them) {
    Played played;
    played.open(1);
    played.send(1, frame(1, 7, core::MetadataRequest{.topics = std::nullopt}));
    ASSERT_EQ(played.answers[GuestLink{1}].size(), 1u);
    const auto answer =
        core::decode_response<core::MetadataResponse>(played.answers[GuestLink{1}][0], 1);
    ASSERT_TRUE(answer.has_value());
    EXPECT_EQ(answer->header.correlation_id, 7);
    ASSERT_EQ(answer->body.brokers.size(), 3u);
    EXPECT_EQ(answer->body.brokers[2].host, "127.0.0.1");
    EXPECT_EQ(answer->body.brokers[2].port, 19094);
}

TEST(Guests, do_again_what_a_recording_says_they_did) {
    Played played;
    played.open(1);
    for (int i = 0; i < 20; ++i) played.send(1, frame(7, i, order("order " + std::to_string(i))));
    played.end();
    EXPECT_EQ(played.gone, std::vector{GuestLink{1}});
    const Report report = played.run->report();
    EXPECT_EQ(report.counts.sent, 20);
    EXPECT_EQ(report.counts.acked, 20);

    TraceHeader header;
    describe_guests(*played.run->scenario().came.outside, played.run->whole_scenario(), header);
    LoadedTrace trace;
    trace.header = header;
    trace.inputs = encode(played.run->inputs_from_outside());
    const auto outside = outside_of(trace);
    ASSERT_TRUE(outside.has_value());
    scenario::Scenario again = cluster();
    again.came.outside = *outside;
    again.came.time_zero = played.run->scenario().came.time_zero;
    sim::Run run(std::move(again));
    run.finish();
    EXPECT_EQ(run.recorder().hash(), played.run->recorder().hash());
}

/// As librdkafka does: what had no answer goes back among what is new, in another batch.
TEST(Guests, send_the_same_record_when_they_send_it_again) {
    Played played;
    played.open(1);
    played.wait(core::milliseconds(5));
    played.run->receive({.kind = GuestInput::Kind::frame,
                         .link = GuestLink{1},
                         .frame = frame(7, 1, order("twice"))});
    played.wait(core::microseconds(100));
    played.run->receive({.kind = GuestInput::Kind::close, .link = GuestLink{1}});
    played.wait(core::milliseconds(50));
    played.open(2);
    played.send(2, frame(7, 1, order("twice")));
    played.send(2, frame(7, 2, order("once")));
    played.end();
    const Report report = played.run->report();
    EXPECT_EQ(played.run->history().clients().front().records.size(), 2u);
    EXPECT_EQ(report.counts.retries, 1);
}

/// As kafkajs does where another partition of the same request failed.
TEST(Guests, make_nothing_new_when_they_send_again_what_had_success) {
    Played played;
    played.open(1);
    played.send(1, frame(7, 1, order("once", 0)));
    played.send(1, frame(7, 2, order("once", 0)));
    played.send(1, frame(7, 3, order("next", 1)));
    played.end();
    const Report report = played.run->report();
    EXPECT_EQ(played.run->history().clients().front().records.size(), 2u);
    EXPECT_EQ(report.counts.acked, 2);
    EXPECT_EQ(report.verdict, RunVerdict::as_expected);
}

/// With acks=0 nothing makes a program wait, and for its socket the connection is there at once.
TEST(Guests, are_heard_though_they_close_before_their_connection_has_reached_the_broker) {
    Played played(cluster({"cluster.network.latency=100ms"}));
    core::ProduceRequest last_words = order("good bye");
    last_words.acks = 0;
    played.open(1);
    played.send(1, frame(7, 1, last_words));
    played.close(1);
    played.wait(core::seconds(2));
    EXPECT_EQ(content_of(*played.run, *played.run->scenario().topic("orders"), 9).size(), 1u);
}

/// Runs `programs` beside a server until they are done.
void serve(Server& server, const std::function<void()>& programs) {
    std::atomic<bool> done = false;
    std::thread others([&] {
        programs();
        done = true;
    });
    server.serve([&] { return !done; });
    others.join();
}

std::unique_ptr<Server> start(GatewayOptions gateway = {}, std::vector<std::string> sets = {}) {
    auto server = Server::start(cluster(std::move(sets)), {.gateway = std::move(gateway)});
    EXPECT_TRUE(server.has_value());
    return std::move(*server);
}

TEST(Server, answers_each_client_in_the_order_of_its_questions) {
    const auto server = start();
    serve(*server, [&] {
        RealClient client(server->endpoints()[0]);
        for (int i = 0; i < 300; ++i) client.ask(frame(0, i, core::ApiVersionsRequest{}));
        for (int i = 0; i < 300; ++i) {
            const auto answer =
                core::decode_response<core::ApiVersionsResponse>(client.answer(), 0);
            ASSERT_TRUE(answer.has_value());
            EXPECT_EQ(answer->header.correlation_id, i);
        }
    });
}

/// A request is of the moment at which it comes, however long the world has had nothing to do.
TEST(Server, lets_a_slow_link_take_its_whole_time) {
    using namespace std::chrono_literals;
    const auto server = start({}, {"cluster.network.latency=10ms"});
    serve(*server, [&] {
        RealClient client(server->endpoints()[0]);
        for (int i = 0; i < 8; ++i) {
            std::this_thread::sleep_for(15ms);
            const auto asked = std::chrono::steady_clock::now();
            client.ask(frame(0, i, core::ApiVersionsRequest{}));
            client.answer();
            EXPECT_GE((std::chrono::steady_clock::now() - asked) / 1us, 20'000);
        }
    });
}

TEST(Server, names_the_host_by_which_programs_reach_it) {
    const auto server = start({.advertised_host = "kafka.test"});
    serve(*server, [&] {
        RealClient client({"127.0.0.1", server->endpoints()[0].port});
        client.ask(frame(1, 1, core::MetadataRequest{}));
        const auto answer = core::decode_response<core::MetadataResponse>(client.answer(), 1);
        EXPECT_EQ(answer.value().body.brokers.at(1).host, "kafka.test");
    });
}

/// The line of the server that says `words`, once it has come.
std::string note_with(Server& server, std::string_view words) {
    for (int i = 0; i < 2000; ++i) {
        for (const std::string& note : server.gateway().notes())
            if (note.contains(words)) return note;
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    return "nothing was said";
}

TEST(Server, says_why_it_closes_whoever_stops_halfway) {
    using testing::HasSubstr;
    const auto server = start({.idle_max = std::chrono::milliseconds(500)});
    serve(*server, [&] {
        const core::Endpoint& broker = server->endpoints()[0];
        RealClient(broker).write(core::as_bytes({"\0\0\0\x20half", 8}));
        EXPECT_THAT(note_with(*server, "middle"),
                    HasSubstr("disconnected in the middle of a request, after 8 bytes"));

        RealClient vanished(broker);
        vanished.ask(frame(7, 1, order(std::string(900'000, 'x'))));
        vanished.answer();
        EXPECT_THAT(note_with(*server, "my-app"), HasSubstr("idle for too long"));
        EXPECT_TRUE(vanished.is_cut_off());

        RealClient deaf(broker);
        const core::FetchRequest all{
            .topics = {{.topic = "orders", .partitions = {{.partition_max_bytes = 1 << 20}}}}};
        for (int i = 0; i < 40; ++i) deaf.ask(frame(4, i, all));
        EXPECT_THAT(note_with(*server, "my-app"), HasSubstr("is not reading its responses"));
    });
}

TEST(Server, prints_client_ids_without_terminal_controls) {
    const auto server = start();
    server->gateway().note_closed("shop\xc2\x9bH\xe2\x80\xae", "no\nreason");
    EXPECT_EQ(note_with(*server, "shop"),
              "closed the connection from shop\\u009bH\\u202e: no\\nreason");
}

TEST(Server, lets_nobody_harm_the_others) {
    const auto server = start({.idle_max = std::chrono::milliseconds(200)});
    std::vector<std::string> notes;
    serve(*server, [&] {
        RealClient stranger(server->endpoints()[0]);
        stranger.write(core::as_bytes("GET / HTTP/1.1\r\n\r\n"));
        RealClient liar(server->endpoints()[0]);
        liar.write(core::as_bytes({"\x7f\xff\xff\xff", 4}));
        RealClient silent(server->endpoints()[1]);
        RealClient half(server->endpoints()[1]);
        half.write(core::as_bytes({"\0\0\0\x20half", 8}));
        RealClient torn(server->endpoints()[0]);
        const core::SharedBytes whole = frame(7, 1, order("torn"));
        torn.ask(core::SharedBytes(core::Bytes(whole.view().begin(), whole.view().end() - 9)));
        EXPECT_TRUE(stranger.is_cut_off());
        EXPECT_TRUE(liar.is_cut_off());
        EXPECT_TRUE(silent.is_cut_off());
        EXPECT_TRUE(half.is_cut_off());
        EXPECT_TRUE(torn.is_cut_off());
        RealClient good(server->endpoints()[0]);
        good.ask(frame(0, 5, core::ApiVersionsRequest{}));
        EXPECT_FALSE(good.answer().empty());
        notes = server->gateway().notes();
    });
    EXPECT_EQ(notes.size(), 5u) << testing::PrintToString(notes);
    EXPECT_EQ(std::ranges::count(
                  notes,
                  "closed the connection from my-app: its Produce v7 request is malformed: "
                  "the bytes end inside a field"),
              1)
        << testing::PrintToString(notes);
    EXPECT_EQ(server->run().world().names().find("half"), nullptr);
}

}  // namespace
}  // namespace brokerscope::sim
