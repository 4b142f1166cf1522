#pragma once
// Random scenarios in which orders reach the side effect `charge` on more than one path: through a
// processor, a retry topic, a second topic or a new release, and in consumer groups or share
// groups.

#include "core/base/random.h"

#include <fmt/format.h>

#include <cstdlib>
#include <string>
#include <vector>

namespace brokerscope::test {

class PipelineScenario {
public:
    /// With `is_split`, the second consumer of `charge` has a group of its own. All else is equal.
    PipelineScenario(std::uint64_t seed, bool is_split)
        : random_(core::RandomStream::named(seed, "pipeline")),
          is_share_(one_in(4)),
          second_(pick({"none", "release", "retry", "refunds"})) {
        text_ = fmt::format(
            "scenario: pipeline-{0}\ntitle: A pipeline\nseed: {0}\nduration: 5min\n"
            "expect: {{guarantee: [at-least-once, at-most-once, effectively-once, key-order]}}\n"
            "cluster:\n  version: \"4.2\"\n"
            "  config: {{min.insync.replicas: 2, default.replication.factor: 3,"
            " offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1,"
            " share.coordinator.state.topic.num.partitions: 1}}\n"
            "  topics: {{orders: {{partitions: {1}}}, priced: {{}}, retry: {{}}, refunds: {{}}}}\n",
            seed, 1 + random_.below(3));
        if (is_share_)
            text_ +=
                "  groups: {billing: {share.auto.offset.reset: earliest},"
                " billing-2: {share.auto.offset.reset: earliest}}\n";
        text_ += "clients:\n";
        add_shop();
        add_readers(is_split ? "billing-2" : "billing");
        add_faults();
    }

    const std::string& text() const { return text_; }

private:
    bool one_in(std::uint64_t cases) { return random_.below(cases) == 0; }
    std::string pick(const std::vector<std::string>& all) { return all[random_.below(all.size())]; }

    void add_shop() {
        const std::uint64_t kind = random_.below(5);
        text_ += fmt::format(
            "  shop:\n    producer: {{{}}}\n"
            "    send: {{topic: orders, count: {}, every: 400ms, key: \"k{{n % 3}}\"{}}}\n",
            kind == 0   ? "acks: 1, enable.idempotence: false"
            : kind == 1 ? "transactional.id: shop-tx"
                        : "",
            8 + random_.below(12), kind == 1 ? ", transaction: {records: 3, abort: [2]}" : "");
        if (second_ == "refunds")
            text_ += "  support: {send: {topic: refunds, count: 6, every: 1s, key: r}}\n";
    }

    void add_consumer(const std::string& name, const std::string& group, const std::string& topic,
                      const std::string& process, const std::string& more = "") {
        const std::string reset = pick({"earliest", "earliest", "earliest", "latest"});
        const std::string isolation = pick({"read_committed", "read_uncommitted"});
        const std::string settings =
            is_share_ && name.starts_with("billing")
                ? fmt::format(
                      "share-consumer: {{group.id: {}, share.acknowledgement.mode: explicit}}",
                      group)
                : fmt::format(
                      "consumer: {{group.id: {}, auto.offset.reset: {}, isolation.level: {},"
                      " session.timeout.ms: 6s, heartbeat.interval.ms: 2s}}",
                      group, reset, isolation);
        text_ += fmt::format("  {}: {{{}, subscribe: {}, process: {{takes: 30ms, {}}}{}}}\n", name,
                             settings, topic, process, more);
        consumers_.push_back(name);
    }

    void add_readers(const std::string& second_group) {
        const bool has_processor = one_in(3);
        const std::string topic = has_processor ? "priced" : "orders";
        if (has_processor) {
            const bool is_transactional = one_in(2);
            add_consumer("pricer", "pricer", "orders",
                         is_transactional ? "emit: priced, commit: in-transaction"
                                          : "emit: priced, commit: after",
                         is_transactional ? ", producer: {transactional.id: pricer-tx}" : "");
        }
        const std::string commit = pick({"after", "after", "before", "auto"});
        const std::string charge =
            "effect: charge, commit: " + (is_share_ ? "after" : commit) +
            (one_in(4) ? ", sink: {sqlite: payments, inbox: insert-first}" : "");
        std::string errors;
        if (second_ == "retry")
            errors =
                ", fails: [{record: shop/3}, {record: shop/7}], on.error: {dead-letter: retry}";
        add_consumer("billing", "billing", topic, charge + errors);
        if (second_ == "release")
            add_consumer("billing-next", second_group, topic, charge, ", start: 6s");
        else if (second_ != "none")
            add_consumer("billing-next", second_group, second_, charge);
        if (one_in(3)) add_consumer("mailer", "mailer", "orders", "effect: mail, commit: after");
    }

    void add_faults() {
        std::vector<std::string> faults;
        if (second_ == "release")
            faults.emplace_back("{at: 5s, do: {shutdown: billing}, for: ever}");
        for (std::uint64_t left = random_.below(4); left > 0; --left) {
            const std::string consumer = pick(consumers_);
            const std::uint64_t nth = 1 + random_.below(6);
            const std::uint64_t time = 500 + random_.below(4000);
            faults.push_back(pick({
                fmt::format("{{when: {{record.processed: {{node: {0}}}, nth: {1}}},"
                            " do: {{crash: {0}}}, for: 1s}}",
                            consumer, nth),
                fmt::format("{{when: {{record.taken: {{node: {0}}}, nth: {1}}},"
                            " do: {{pause: {0}}}, for: 8s}}",
                            consumer, nth),
                fmt::format("{{when: {{message.sent: {{api: Produce, kind: response}}, nth: {}}},"
                            " do: lose}}",
                            nth),
                fmt::format("{{when: {{batch.acknowledged: {{node: shop}}, nth: {}}},"
                            " do: {{crash: \"leader(orders/0)\"}}, for: 12s}}",
                            nth),
                fmt::format("{{at: {}ms, do: {{crash: shop}}, for: 1s}}", time),
            }));
        }
        text_ += faults.empty() ? "" : "faults:\n";
        for (const std::string& fault : faults) text_ += "  - " + fault + "\n";
    }

    core::RandomStream random_;
    bool is_share_;
    std::string second_;
    std::vector<std::string> consumers_;
    std::string text_;
};

/// A few seeds in CI. `ctest -L sweep` sets the two variables for more.
inline std::vector<std::uint64_t> property_seeds(std::uint64_t usual) {
    const auto number = [](const char* name, std::uint64_t otherwise) {
        const char* text = std::getenv(name);
        return text != nullptr ? std::strtoull(text, nullptr, 10) : otherwise;
    };
    std::vector<std::uint64_t> seeds(number("BROKERSCOPE_RUNS", usual));
    for (std::uint64_t next = number("BROKERSCOPE_FIRST_SEED", 1); std::uint64_t& seed : seeds)
        seed = next++;
    return seeds;
}

}  // namespace brokerscope::test
