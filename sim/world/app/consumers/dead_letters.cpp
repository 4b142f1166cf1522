#include "sim/world/app/consumers/dead_letters.h"

namespace brokerscope::sim {

namespace trace = core::trace;

namespace {
constexpr core::Duration resend_pause = core::milliseconds(100);
}

DeadLetters::DeadLetters(core::Env& env, core::ProducerOptions options, const std::string& topic,
                         Outbox& numbers)
    : env_(env),
      topic_name_(topic),
      producer_(env, std::move(options),
                {.on_delivery = [this](const core::Delivery& delivery) { on_delivery(delivery); },
                 .on_writable = [this] { pump(); }}),
      numbers_(numbers),
      again_(env.clock(), [this] { pump(); }) {}

void DeadLetters::start() {
    producer_.start();
    topic_ = producer_.topic(topic_name_);
}

void DeadLetters::send(DeadLetter letter, std::function<void()> on_written) {
    const std::int64_t number = numbers_.make(0);
    env_.tracer().emit(
        trace::RecordDerived{trace::RecordNumber{number}, letter.partition, letter.offset});
    open_.emplace(number, Open{std::move(letter), std::move(on_written)});
    waiting_.push_back(number);
    pump();
}

void DeadLetters::pump() {
    while (!waiting_.empty()) {
        const std::int64_t number = waiting_.front();
        const DeadLetter& letter = open_.at(number).letter;
        core::ProducerRecord record{.number = trace::RecordNumber{number}};
        if (letter.key) record.key = *letter.key;
        if (letter.value) record.value = *letter.value;
        const core::SendResult result = producer_.send(topic_, record);
        if (result.status == core::SendStatus::blocked) return;  // `on_writable` comes
        if (result.status == core::SendStatus::refused) return again_.arm(resend_pause);
        waiting_.pop_front();
    }
}

void DeadLetters::on_delivery(const core::Delivery& delivery) {
    for (const core::RecordRun& run : delivery.runs) {
        for (std::int64_t number = run.first.value; number < run.first.value + run.count;
             ++number) {
            if (delivery.status != core::DeliveryStatus::acknowledged) {
                waiting_.push_back(number);
                again_.arm(resend_pause);
                continue;
            }
            const auto written = open_.extract(number);
            if (!written.empty()) written.mapped().on_written();
        }
    }
}

void DeadLetters::close(std::function<void()> done) {
    again_.disarm();
    waiting_.clear();
    open_.clear();
    producer_.close(std::move(done));
}

}  // namespace brokerscope::sim
