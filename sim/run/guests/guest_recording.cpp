#include "sim/run/guests/guest_recording.h"

#include "core/base/varint.h"
#include "core/broker/listeners.h"
#include "sim/run/guests/guest_topics.h"
#include "sim/scenario/format/forms.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

namespace brokerscope::sim {

namespace {

constexpr std::string_view advertised_key =
    "advertised";  ///< HOST:PORT of a broker, in their order
constexpr std::string_view more_advertised_key = "more_advertised";
/// An `open` stores its broker and its listener as one number.
constexpr std::uint64_t listener_step = 1 << 16;
constexpr std::string_view time_zero_key = "time_zero_ms";
/// The year 2100: a damaged file must not overflow the nanoseconds of a capture.
constexpr std::int64_t time_zero_max = 4'102'444'800'000;
constexpr std::string_view history_key = "history_max";
/// A jump of the clock is stored as an action with this text, followed by milliseconds.
constexpr std::string_view clock_action = "wall.clock: ";
constexpr std::string_view client_key = "guest";
constexpr std::string_view topic_key = "guest_topic";
constexpr std::string_view shared_name_key = "producers_share_a_name";

void put(core::Bytes& out, std::uint64_t number) { core::append_unsigned_varint(out, number); }
void put(core::Bytes& out, core::BytesView bytes) {
    put(out, bytes.size());
    out.insert(out.end(), bytes.begin(), bytes.end());
}

/// Reads what `encode` wrote. After the first failure everything reads as nothing.
class InputReader {
public:
    explicit InputReader(core::BytesView bytes) : rest_(bytes) {}

    bool is_at_end() const { return rest_.empty(); }
    bool is_good() const { return is_good_; }

    std::optional<StampedGuestInput> next() {
        StampedGuestInput came;
        time_ += static_cast<std::int64_t>(number());
        came.at = core::Instant{time_};
        (void)number();  // up to release 0.4.0, the simulation's steps since the input before
        const std::uint64_t kind = number();
        came.input.link = GuestLink{static_cast<std::int64_t>(number())};
        if (kind > static_cast<std::uint64_t>(GuestInput::Kind::end)) is_good_ = false;
        came.input.kind = static_cast<GuestInput::Kind>(kind);
        if (came.input.kind == GuestInput::Kind::open) {
            const std::uint64_t target = number();
            came.input.broker = target % listener_step;
            came.input.listener = target / listener_step;
            if (came.input.listener > core::more_outside_listeners.size()) is_good_ = false;
            came.input.program = std::string(core::as_text(bytes()));
        } else if (came.input.kind == GuestInput::Kind::frame) {
            const core::BytesView frame = bytes();
            came.input.frame = core::SharedBytes(core::Bytes(frame.begin(), frame.end()));
        } else if (came.input.kind == GuestInput::Kind::act) {
            came.input.text = std::string(core::as_text(bytes()));
        }
        if (came.input.text.starts_with(clock_action)) {
            const std::int64_t gain =
                scenario::parse_integer(came.input.text.substr(clock_action.size())).value_or(0);
            if (gain < -time_zero_max - gain_ || gain > time_zero_max - gain_) return std::nullopt;
            gain_ += gain;
            came.input = {.kind = GuestInput::Kind::clock, .gain = core::milliseconds(gain)};
        }
        if (!is_good_) return std::nullopt;
        return came;
    }

private:
    std::uint64_t number() {
        const auto read = core::load_unsigned_varint<std::uint64_t>(rest_);
        if (!read) {
            is_good_ = false;
            return 0;
        }
        rest_ = rest_.subspan(read.size);
        return read.value;
    }
    core::BytesView bytes() {
        const std::uint64_t size = number();
        if (size > rest_.size()) {
            is_good_ = false;
            return {};
        }
        const core::BytesView bytes = rest_.first(size);
        rest_ = rest_.subspan(size);
        return bytes;
    }

    core::BytesView rest_;
    std::int64_t time_ = 0;
    std::int64_t gain_ = 0;
    bool is_good_ = true;
};

std::optional<core::Endpoint> endpoint_from(std::string_view text) {
    const std::size_t colon = text.rfind(':');
    if (colon == std::string_view::npos) return std::nullopt;
    core::Endpoint endpoint{.host = std::string(text.substr(0, colon))};
    for (const char digit : text.substr(colon + 1)) {
        if (digit < '0' || digit > '9' || endpoint.port > UINT16_MAX) return std::nullopt;
        endpoint.port = endpoint.port * 10 + (digit - '0');
    }
    return endpoint;
}

}  // namespace

core::Bytes encode(const std::vector<StampedGuestInput>& inputs) { return encode_from(inputs, 0); }

core::Bytes encode_from(const std::vector<StampedGuestInput>& inputs, std::size_t from) {
    core::Bytes out;
    std::int64_t time = from == 0 ? 0 : inputs[from - 1].at.ns;
    for (const auto& [at, input] : std::span(inputs).subspan(from)) {
        put(out, static_cast<std::uint64_t>(at.ns - std::exchange(time, at.ns)));
        put(out, std::uint64_t{0});
        const bool is_clock = input.kind == GuestInput::Kind::clock;
        put(out, static_cast<std::uint64_t>(is_clock ? GuestInput::Kind::act : input.kind));
        put(out, static_cast<std::uint64_t>(input.link.value));
        if (input.kind == GuestInput::Kind::open) {
            put(out, input.broker + (input.listener * listener_step));
            put(out, core::as_bytes(input.program));
        } else if (input.kind == GuestInput::Kind::frame) {
            put(out, input.frame.view());
        } else if (input.kind == GuestInput::Kind::act) {
            put(out, core::as_bytes(input.text));
        } else if (is_clock) {
            put(out, core::as_bytes(fmt::format("{}{}", clock_action, input.gain.ns / 1'000'000)));
        }
    }
    return out;
}

void describe_guests(const Outside& outside, const scenario::Scenario& whole, TraceHeader& header) {
    for (const core::Endpoint& broker : outside.advertised)
        header.more.emplace_back(advertised_key, fmt::format("{}:{}", broker.host, broker.port));
    for (const core::Endpoint& broker : outside.more_advertised)
        header.more.emplace_back(more_advertised_key,
                                 fmt::format("{}:{}", broker.host, broker.port));
    header.more.emplace_back(time_zero_key, std::to_string(whole.came.time_zero.value));
    if (outside.history_max)
        header.more.emplace_back(history_key, std::to_string(*outside.history_max));
    const auto text = [](const nlohmann::ordered_json& json) {
        return json.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
    };
    for (const scenario::Client& client : whole.clients) {
        if (!client.is_real()) continue;
        nlohmann::ordered_json json{{"id", client.id}};
        if (client.producer) json["producer"] = client.producer->config;
        if (client.consumer) {
            json["consumer"] = client.consumer->config;
            json["subscribe"] = client.consumer->subscribe;
            if (client.consumer->is_share) json["share"] = true;
        }
        header.more.emplace_back(client_key, text(json));
    }
    for (const scenario::Topic& topic : whole.cluster.topics) {
        nlohmann::ordered_json json{{"name", topic.name},
                                    {"partitions", topic.partitions},
                                    {"replication.factor", topic.replication_factor}};
        if (topic.grown > 0) json["grown"] = topic.grown;
        if (topic.deleted) json["deleted"] = true;
        if (whole.came.topic_settings.contains(topic.name))
            json["config"] = whole.came.topic_settings.at(topic.name);
        header.more.emplace_back(topic_key, text(json));
    }
    if (whole.came.producers_share_a_name) header.more.emplace_back(shared_name_key, "true");
    if (whole.came.nobody_connected) header.more.emplace_back(no_client_key, "true");
}

void forget_guests(TraceHeader& header) {
    constexpr std::array keys{advertised_key,  time_zero_key, client_key,  topic_key,
                              shared_name_key, no_client_key, history_key, more_advertised_key};
    std::erase_if(header.more, [&](const auto& entry) {
        return std::ranges::find(keys, entry.first) != keys.end();
    });
}

std::expected<std::shared_ptr<Outside>, std::string> outside_of(const LoadedTrace& trace) {
    auto outside = std::make_shared<Outside>();
    for (const auto& [key, value] : trace.header.more) {
        if (key == history_key) outside->history_max = scenario::parse_integer(value).value_or(0);
        if (key != advertised_key && key != more_advertised_key) continue;
        const auto endpoint = endpoint_from(value);
        if (!endpoint) return std::unexpected(fmt::format("{} is not a valid address", value));
        (key == advertised_key ? outside->advertised : outside->more_advertised)
            .push_back(*endpoint);
    }
    if (outside->advertised.empty()) return nullptr;
    if (outside->more_advertised.size() >
        outside->advertised.size() * core::more_outside_listeners.size())
        return std::unexpected("the recording has too many listeners");
    InputReader reader(trace.inputs);
    while (!reader.is_at_end()) {
        auto came = reader.next();
        if (!came) return std::unexpected("the recorded client input is damaged");
        outside->inputs.push_back(*std::move(came));
    }
    return outside;
}

namespace {

std::string text_in(const nlohmann::json& json, const char* key) {
    const auto value = json.find(key);
    return value != json.end() && value->is_string() ? value->get<std::string>() : "";
}
std::int32_t number_at(const nlohmann::json& json, const char* key) {
    const auto value = json.find(key);
    return value != json.end() && value->is_number_integer() ? value->get<std::int32_t>() : 1;
}
scenario::Settings settings_in(const nlohmann::json& json) {
    scenario::Settings settings;
    for (const auto& [name, value] : json.items())
        if (value.is_string()) settings[name] = value.get<std::string>();
    return settings;
}

scenario::Topic topic_in(const nlohmann::json& json) {
    return {.name = text_in(json, "name"),
            .partitions = number_at(json, "partitions"),
            .replication_factor = number_at(json, "replication.factor"),
            .config = settings_in(json.value("config", nlohmann::json::object())),
            .grown = json.contains("grown") ? number_at(json, "grown") : 0,
            .deleted = json.contains("deleted")};
}

void add_client(const nlohmann::json& json, scenario::Scenario& scenario) {
    scenario::Client& client = part_of_program(scenario, text_in(json, "id"));
    if (!client.is_real()) return;
    if (json.contains("producer")) client.producer.emplace().config = settings_in(json["producer"]);
    if (!json.contains("consumer")) return;
    client.consumer.emplace().config = settings_in(json["consumer"]);
    client.consumer->is_share = json.contains("share");
    if (json.contains("subscribe"))
        for (const auto& topic : json["subscribe"])
            if (topic.is_string() && scenario.topic(topic.get<std::string>()) != nullptr)
                client.consumer->subscribe.push_back(topic.get<std::string>());
}

}  // namespace

void add_guests(const TraceHeader& header, scenario::Scenario& scenario) {
    // Topics first: clients read them.
    for (const std::string_view wanted : {topic_key, client_key}) {
        for (const auto& [key, value] : header.more) {
            const auto json = nlohmann::json::parse(value, nullptr, false);
            if (key != wanted || !json.is_object()) continue;
            if (key == client_key)
                add_client(json, scenario);
            else
                add_seen_topic(scenario, topic_in(json));
        }
    }
    for (const auto& [key, value] : header.more) {
        if (key == shared_name_key) scenario.came.producers_share_a_name = true;
        if (key == no_client_key) scenario.came.nobody_connected = true;
        if (key != time_zero_key) continue;
        const std::int64_t milliseconds = scenario::parse_integer(value).value_or(0);
        scenario.came.time_zero =
            core::WallTime{std::clamp<std::int64_t>(milliseconds, 0, time_zero_max)};
    }
}

}  // namespace brokerscope::sim
