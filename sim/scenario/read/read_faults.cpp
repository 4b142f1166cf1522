#include "sim/scenario/read/read_cluster_changes.h"
#include "sim/scenario/read/readers.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <type_traits>

namespace brokerscope::sim::scenario {
namespace {

/// Reads the keys of an action from their rows, and then applies the rules between them.
class ActionReader {
public:
    ActionReader(const DeclaredNames& names, Diagnostics& diagnostics, bool on_message)
        : names_(names), diagnostics_(diagnostics), on_message_(on_message) {}

    Action read(const ShapedValue& view) {
        if (view.is_scalar()) {
            need_message(view.place(), view.text());
            return view.text() == "hold" ? Action{Hold{}} : Action{Lose{}};
        }
        if (!view.is_map()) return {};
        for (const Entry& entry : view.node()->entries)
            if (auto action = read_named(view, entry.key, static_cast<Alternatives*>(nullptr)))
                return std::move(*action);
        return {};
    }

private:
    void add(Place place, std::string message) { diagnostics_.add(place, std::move(message)); }

    void need_message(Place place, std::string_view action) {
        if (!on_message_)
            add(place, fmt::format("{} needs a message filter, or a \"when\" trigger on "
                                   "message.sent or message.delivered",
                                   action));
    }

    using Alternatives = decltype(Action::what);

    /// The action whose word `name` is; nothing if it is none's.
    template <class... What>
    std::optional<Action> read_named(const ShapedValue& view, std::string_view name,
                                     const std::variant<What...>*) {
        std::optional<Action> action;
        const auto read_one = [&]<class One>(std::type_identity<One>) {
            if (name != One::word) return;
            const ShapedValue value = view[name];
            One& what = action.emplace().what.template emplace<One>();
            read_keys(value, what, reading());
            if constexpr (requires { what.log_dir; })
                if (!what.log_dir.empty())
                    what.log_dir = names_.check_log_dir(what.log_dir, value["log.dir"].place());
            complete(what, value);
        };
        (read_one(std::type_identity<What>{}), ...);
        return action;
    }

    Reading reading() const { return {diagnostics_, &names_}; }

    /// The conditions on a message in an action's map; nothing if there are none, which means the
    /// message of `when`.
    std::optional<MessageFilter> filter(const ShapedValue& view, std::string_view action) {
        std::vector<std::string_view> beside;
        for (const Key& key : view.shape().keys) beside.push_back(key.name);
        MessageFilter filter;
        filter.fields = read_conditions(view, *event_kind("message.sent"), beside, names_);
        const bool none_written =
            !view.is_map() || std::ranges::all_of(view.node()->entries, [&](const Entry& entry) {
                return std::ranges::find(beside, entry.key) != beside.end();
            });
        if (!none_written) return filter;
        need_message(view.place(), action);
        return std::nullopt;
    }

    /// Most actions have no rules between their keys.
    template <class What>
    void complete(What& what, const ShapedValue& view) {
        if constexpr (requires { what.filter; }) what.filter = filter(view, What::word);
    }

    void complete(Delay& delay, const ShapedValue& view) {
        delay.filter = filter(view, Delay::word);
        if (view["until"].in_file()) delay.until = read_event(view["until"], names_);
        if (view.is_map() && delay.by.has_value() == delay.until.has_value())
            add(view.place(), "a delay needs exactly one of \"by\" and \"until\"");
    }

    // These take a value that is not a map.
    void complete(Cut& cut, const ShapedValue& view) {
        pair_of<&Cut::a, &Cut::b>.read(view, &cut, reading());
    }
    void complete(PartitionNetwork& partition, const ShapedValue& view) {
        read_value(view, partition.sides, reading());
    }
    void complete(DeleteTopic& removal, const ShapedValue& view) {
        read_value(view, removal.topic, reading());
    }
    void complete(Heal& heal, const ShapedValue& view) { read_value(view, heal.id, reading()); }
    void complete(OneOf& one_of, const ShapedValue& view) {
        for (const ShapedValue& item : view.items()) one_of.actions.push_back(read(item));
    }

    void complete(Slow& slow, const ShapedValue& view) {
        if (view.is_map() && !slow.latency && !slow.bandwidth)
            add(view.place(), "slow needs a \"latency\" or a \"bandwidth\"");
    }

    void complete(PowerLoss& power, const ShapedValue& view) {
        if (power.torn && power.keep == Keep::all)
            add(view["keep"].place(),
                "\"torn\" loses data, so it conflicts with \"keep: all\"; write \"keep: none\" "
                "or remove \"keep\"");
    }

    void complete(DiskError& error, const ShapedValue& view) {
        if (view["partial"].in_file() && error.operation != DiskOperation::write)
            add(view["partial"].place(),
                "\"partial\" applies only to writes; remove it, or write \"operation: write\"");
    }

    void complete(Elect& elect, const ShapedValue& view) {
        for (const NodeRef& leader : elect.leader)
            names_.check_broker(leader, view["leader"].place());
    }

    void complete(Scale& scale, const ShapedValue& view) {
        names_.check_family(scale.client, view["client"].place());
    }

    /// `read_later_topics` has read its keys already.
    void complete(CreateTopic& create, const ShapedValue& view) {
        if (const Topic* topic = names_.topic(view["topic"].text()))
            create = {*topic, topic->deleted && view.node()->entries.size() == 1};
    }

    void complete(AddPartitions& growth, const ShapedValue& view) {
        const Topic* topic = names_.topic(growth.topic);
        if (topic != nullptr && growth.to <= topic->partitions)
            add(view["to"].place(),
                fmt::format(
                    "\"to\" must be greater than the initial partition count of {}, which is {}",
                    growth.topic, topic->partitions));
    }

    void complete(ResetOffsets& reset, const ShapedValue& view) {
        names_.check_group(reset.group, view["group"].place());
    }

    void complete(Expire& expire, const ShapedValue& view) {
        if (!view.is_map()) return;
        if (expire.group.empty() == expire.transaction.empty())
            add(view.place(), R"("expire" needs exactly one of "group" and "transaction")");
        else if (!expire.group.empty())
            names_.check_group(expire.group, view["group"].place());
        else if (!expire.member.empty())
            add(view["member"].place(), R"(a transaction has no "member"; remove it)");
        else
            names_.check_transactional_id(expire.transaction, view["transaction"].place());
    }

    void complete(SetQuota& set, const ShapedValue& view) {
        read_keys(view, set.quota, reading());
        if (view.is_map() && set.quota == Quota{})
            add(view.place(),
                "a quota needs \"producer.byte.rate\", \"consumer.byte.rate\" or "
                "\"request.percentage\"");
        if (view["client"].in_file())
            set.clients = names_.check_clients(set.client, view["client"].place());
    }

    void complete(SetConfig& set, const ShapedValue& view) {
        complete_set_config(set, view, names_);
    }
    void complete(Reassign& move, const ShapedValue& view) { check_reassign(move, view, names_); }

    void complete(SendMore& send, const ShapedValue& view) {
        send.entry = read_send(view, diagnostics_);
        check_send_partition(view, names_);
        if (!names_.check_producer(send.client, view["client"].place())) return;
        if (send.entry.calls.empty() && !names_.sends_to_topics(send.client))
            add(view["client"].place(), fmt::format("{} only calls services, so it has no "
                                                    "producer; name a client that sends to a topic",
                                                    send.client));
    }

    const DeclaredNames& names_;
    Diagnostics& diagnostics_;
    bool on_message_;
};

/// May the action last, so that `for` and `until` mean something?
bool lasts(const Action& action) {
    return std::visit(
        [](const auto& what) {
            using T = std::decay_t<decltype(what)>;
            if constexpr (std::is_same_v<T, Lose> || std::is_same_v<T, Answer>)
                return what.filter.has_value();
            else if constexpr (std::is_same_v<T, OneOf>)
                return std::ranges::any_of(what.actions, lasts);
            else
                return !is_done_at_once<T>;
        },
        action.what);
}

class FaultReader {
public:
    FaultReader(const DeclaredNames& names, Diagnostics& diagnostics)
        : names_(names), diagnostics_(diagnostics) {}

    Fault read(const ShapedValue& view) {
        Fault fault;
        fault.place = view.place();
        read_keys(view, fault, {diagnostics_});
        check_declared(view, names_);
        fault.trigger = trigger(view);
        const auto* event = std::get_if<OnEvent>(&fault.trigger);
        // After a while, a message that was sent can still be in flight. A delivered one cannot.
        const bool on_message =
            event != nullptr &&
            (event->event.written_kind == "message.sent" ||
             (event->event.written_kind == "message.delivered" && !event->after));
        fault.action = ActionReader(names_, diagnostics_, on_message).read(view["do"]);
        fault.end = end(view);
        if (fault.end.index() != 0 && view["do"].in_file() && !lasts(fault.action))
            add(view[view["for"].in_file() ? "for" : "until"].place(),
                fmt::format("{} {}; remove \"for\" or \"until\"", name_of(fault.action),
                            std::holds_alternative<ClockForward>(fault.action.what)
                                ? "cannot be undone, and \"over\" sets its length"
                                : "is instantaneous"));
        return fault;
    }

private:
    void add(Place place, std::string message) { diagnostics_.add(place, std::move(message)); }

    Trigger trigger(const ShapedValue& view) {
        static constexpr std::array<std::string_view, 4> ways = {"at", "when", "after", "every"};
        const auto written =
            std::ranges::count_if(ways, [&](std::string_view way) { return view[way].in_file(); });
        if (view.is_map() && written != 1)
            add(view.place(), fmt::format("a fault needs exactly one of \"at\", \"when\", "
                                          "\"after\" and \"every\", found {}",
                                          written));
        const bool is_drawn = view["at"].latency().shape != Latency::Shape::constant;
        for (const std::string_view key : {"from", "to"})
            if (view[key].in_file() && !view["every"].in_file() && !(is_drawn && key == "from"))
                add(view[key].place(), fmt::format("\"{}\" requires \"every\"", key));
        if (view["when"].in_file())
            return OnEvent{
                read_trigger_event(view["when"], names_), read_nth(view["when"]["nth"]), {}, false};
        if (view["after"].in_file())
            return OnEvent{read_event(view["after"], names_), read_nth(view["after"]["nth"]),
                           view["after"]["by"].duration(), true};
        if (view["every"].in_file()) return repeatedly(view);
        if (is_drawn) return AtInstant{.at = view["from"].instant(), .drawn = view["at"].latency()};
        return AtInstant{.at = view["at"].instant()};
    }

    Repeatedly repeatedly(const ShapedValue& view) {
        Repeatedly repeatedly{view["every"].latency(), view["from"].instant()};
        const Latency& every = repeatedly.every;
        if (parse_latency(view["every"].text()) && every.shape == Latency::Shape::constant &&
            every.first.ns == 0)
            add(view["every"].place(), "\"every\" must be longer than 0s");
        if (!view["to"].in_file()) return repeatedly;  // as long as the run lasts
        repeatedly.to = view["to"].instant();
        if (repeatedly.to <= repeatedly.from)
            add(view["to"].place(), "\"to\" must be later than \"from\"");
        return repeatedly;
    }

    End end(const ShapedValue& view) {
        if (view["for"].in_file() && view["until"].in_file())
            add(view["until"].place(),
                "\"for\" and \"until\" cannot be combined; remove one of them");
        if (view["until"].in_file())
            return UntilEvent{read_event(view["until"], names_), read_nth(view["until"]["nth"])};
        if (!view["for"].in_file()) return {};
        if (view["for"].text() == "ever") return ForEver{};
        return view["for"].latency();
    }

    const DeclaredNames& names_;
    Diagnostics& diagnostics_;
};

/// `heal` names a fault that there is.
void check_heals(const Action& action, const Fault& fault, const std::vector<Fault>& faults,
                 Diagnostics& diagnostics) {
    if (const auto* heal = std::get_if<Heal>(&action.what); heal && !heal->id.empty()) {
        std::vector<std::string> names;
        for (const Fault& other : faults) names.push_back(name_of(other, names.size()));
        const std::vector<std::string_view> ids(names.begin(), names.end());
        if (std::ranges::find(ids, heal->id) == ids.end())
            diagnostics.add(fault.place, fmt::format("there is no fault \"{}\"{}", heal->id,
                                                     did_you_mean(heal->id, ids)));
    }
    if (const auto* one_of = std::get_if<OneOf>(&action.what))
        for (const Action& inner : one_of->actions) check_heals(inner, fault, faults, diagnostics);
}

}  // namespace

Nth read_nth(const ShapedValue& view) {
    Nth nth;
    if (view.text() == "all") return {true, {}};
    nth.matches.clear();
    for (const ShapedValue& item : view.items_or_self())
        nth.matches.push_back(std::max<std::int64_t>(item.integer(), 1));
    std::ranges::sort(nth.matches);
    const auto doubled = std::ranges::unique(nth.matches);
    nth.matches.erase(doubled.begin(), doubled.end());
    return nth;
}

std::vector<Fault> read_faults(const ShapedValue& view, const DeclaredNames& names,
                               Diagnostics& diagnostics, std::vector<Fault> earlier) {
    std::vector<Fault> faults;
    for (const ShapedValue& item : view.items()) {
        Fault fault = FaultReader(names, diagnostics).read(item);
        const bool is_taken =
            !fault.id.empty() && std::ranges::find(faults, fault.id, &Fault::id) != faults.end();
        if (is_taken)
            diagnostics.add(item["id"].place(),
                            fmt::format("duplicate fault ID \"{}\"; rename one of them", fault.id));
        faults.push_back(std::move(fault));
    }
    earlier.insert(earlier.end(), faults.begin(), faults.end());
    for (const Fault& fault : faults) check_heals(fault.action, fault, earlier, diagnostics);
    return faults;
}

}  // namespace brokerscope::sim::scenario
