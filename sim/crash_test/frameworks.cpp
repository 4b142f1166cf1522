#include "sim/crash_test/frameworks.h"
#include "core/base/strings.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <fstream>

namespace brokerscope::sim::crash_test {

namespace {

struct Framework {
    std::string_view name;
    std::array<std::string_view, 4> clues;  ///< in lowercase
    Translatable commit_later;
    Translatable check_sends;
};

/// A framework comes before the library that it is built on.
constexpr std::array<Framework, 4> frameworks{{
    {"Spring Kafka",
     {"springframework", "spring boot", "spring-boot", "spring-kafka"},
     msg("leave enable-auto-commit off, and finish the work before the listener returns or calls "
         "acknowledge(). DefaultErrorHandler skips a record after ten attempts, so give it an "
         "unlimited BackOff or a DeadLetterPublishingRecoverer."),
     msg("call join() on the future of KafkaTemplate.send(), and give DefaultErrorHandler an "
         "unlimited BackOff.")},
    {"FastStream",
     {"faststream"},
     msg("give the subscriber ack_policy=AckPolicy.NACK_ON_ERROR. The default, ACK_FIRST, commits "
         "on "
         "a timer."),
     msg("give the subscriber ack_policy=AckPolicy.NACK_ON_ERROR, and do not publish with "
         "no_confirm=True.")},
    {"KafkaJS",
     {"kafkajs", "nestjs"},
     msg("await all work in eachMessage and let its errors propagate, because the offset is "
         "resolved "
         "when it returns."),
     msg("await producer.send() in eachMessage, and let its error propagate.")},
    {"librdkafka",
     {"rdkafka", "confluent-kafka"},
     msg("set enable.auto.commit=false and commit after the work, or set "
         "enable.auto.offset.store=false and store each offset after the work."),
     msg("check the error in each delivery report. flush() also returns when a delivery has "
         "failed.")},
}};

}  // namespace

std::string_view find_framework(const Spec& spec, const Outcome& outcome,
                                const std::string& folder) {
    std::string text(64 << 10, ' ');
    std::ifstream(folder + "/" + output_file).read(text.data(), std::ssize(text));
    for (const std::string& client : outcome.clients) text += " " + client;
    for (const std::string& word : spec.typed_command) text += " " + word;
    for (const auto& [name, script] : spec.services) text += " " + script;
    text = core::lowercase(text);
    for (const Framework& framework : frameworks)
        for (const std::string_view clue : framework.clues)
            if (!clue.empty() && text.contains(clue)) return framework.name;
    return {};
}

std::string advice_for(std::string_view framework, Remedy remedy, const Speech& say) {
    const auto row = std::ranges::find(frameworks, framework, &Framework::name);
    if (row == frameworks.end() || remedy == Remedy::none) return {};
    return say(
        " With {}, {}", framework,
        (remedy == Remedy::commit_later ? row->commit_later : row->check_sends).in(say.language()));
}

}  // namespace brokerscope::sim::crash_test
