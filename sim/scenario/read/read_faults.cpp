#include "sim/scenario/read/read_cluster_changes.h"
#include "sim/scenario/read/readers.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <type_traits>

namespace brokerscope::sim::scenario {
namespace {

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
    template <class What>
    using Kind = std::type_identity<What>;

    /// The action whose word `name` is; nothing if it is none's. Each has its own `read`.
    template <class... What>
    std::optional<Action> read_named(const ShapedValue& view, std::string_view name,
                                     const std::variant<What...>*) {
        std::optional<Action> action;
        const auto read_one = [&]<class One>(Kind<One> kind) {
            if (name != One::word) return;
            One what = read(kind, view[One::word]);
            if constexpr (requires { what.log_dir; }) what.log_dir = log_dir(view[One::word]);
            action.emplace(std::move(what));
        };
        (read_one(Kind<What>{}), ...);
        return action;
    }

    /// The actions that take nodes alone: `{node: …}` or the node itself.
    template <class What>
        requires(
            requires(What what) { What{what.node}; } && !requires(What what) { what.factor; } &&
            !requires(What what) { what.nth; })
    What read(Kind<What>, const ShapedValue& view) {
        return {nodes(view)};
    }

    NodeRefs nodes(const ShapedValue& view) {
        return read_nodes(view.is_map() ? view["node"] : view, names_);
    }

    LogDir log_dir(const ShapedValue& view) {
        if (!view.is_map() || !view["log.dir"].in_file()) return {};
        return names_.check_log_dir(view["log.dir"].text(), view["log.dir"].place());
    }

    /// The conditions on a message in an action's map; nothing if there are none, which means the
    /// message of `when`.
    std::optional<MessageFilter> filter(const ShapedValue& view,
                                        std::vector<std::string_view> beside,
                                        std::string_view action) {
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

    Lose read(Kind<Lose>, const ShapedValue& view) {
        Lose lose{filter(view, {"notice"}, "lose")};
        if (view.is_map() && view["notice"].text() == "silence") lose.notice = Notice::silence;
        return lose;
    }

    Delay read(Kind<Delay>, const ShapedValue& view) {
        Delay delay{filter(view, {"by", "until"}, "delay")};
        if (view.is_scalar()) delay.by = view.latency();
        if (!view.is_map()) return delay;
        if (view["by"].in_file()) delay.by = view["by"].latency();
        if (view["until"].in_file()) delay.until = read_event(view["until"], names_);
        if (delay.by.has_value() == delay.until.has_value())
            add(view.place(), "a delay needs exactly one of \"by\" and \"until\"");
        return delay;
    }

    Answer read(Kind<Answer>, const ShapedValue& view) {
        Answer answer{filter(view, {"error"}, "answer")};
        const std::string_view error = view.is_map() ? view["error"].text() : view.text();
        answer.error = core::error_code_from(error).value_or(core::ErrorCode::none);
        return answer;
    }

    Hold read(Kind<Hold>, const ShapedValue& view) { return {filter(view, {}, "hold")}; }

    Cut read(Kind<Cut>, const ShapedValue& view) {
        Cut cut;
        const std::vector<ShapedValue> ends = view.items();
        if (ends.size() != 2) return cut;
        cut.a = read_nodes(ends[0], names_);
        cut.b = read_nodes(ends[1], names_);
        return cut;
    }

    PartitionNetwork read(Kind<PartitionNetwork>, const ShapedValue& view) {
        PartitionNetwork partition;
        for (const ShapedValue& side : view.items())
            partition.sides.push_back(read_nodes(side, names_));
        return partition;
    }

    OneWay read(Kind<OneWay>, const ShapedValue& view) {
        return {read_nodes(view["from"], names_), read_nodes(view["to"], names_)};
    }

    Slow read(Kind<Slow>, const ShapedValue& view) {
        Slow slow;
        const std::vector<ShapedValue> ends = view["between"].items();
        if (ends.size() == 2) {
            slow.a = read_nodes(ends[0], names_);
            slow.b = read_nodes(ends[1], names_);
        }
        if (view["latency"].in_file()) slow.latency = view["latency"].latency();
        if (view["bandwidth"].in_file()) slow.bandwidth = view["bandwidth"].bandwidth();
        if (view.is_map() && !slow.latency && !slow.bandwidth)
            add(view.place(), "slow needs a \"latency\" or a \"bandwidth\"");
        return slow;
    }

    PowerLoss read(Kind<PowerLoss>, const ShapedValue& view) {
        PowerLoss power{nodes(view)};
        if (!view.is_map()) return power;
        const std::string_view keep = view["keep"].text();
        if (keep == "none") power.keep = Keep::none;
        if (keep == "all") power.keep = Keep::all;
        if (const ShapedValue& torn = view["torn"]; torn.in_file()) {
            power.torn =
                Torn{torn["partition"].partition(), parse_share(torn["at"].text()).value_or(0)};
            if (parse_partition(torn["partition"].text()))
                names_.check_partition(power.torn->partition, torn["partition"].place());
            if (power.keep == Keep::all)
                add(view["keep"].place(),
                    "\"torn\" loses data, so it conflicts with \"keep: all\"; write \"keep: none\" "
                    "or remove \"keep\"");
        }
        return power;
    }

    template <class Slowed>
        requires requires(Slowed what) { what.factor; }
    Slowed read(Kind<Slowed>, const ShapedValue& view) {
        Slowed slowed{nodes(view)};
        if (view.is_map()) slowed.factor = view["factor"].integer();
        return slowed;
    }

    DiskError read(Kind<DiskError>, const ShapedValue& view) {
        DiskError error{nodes(view)};
        if (!view.is_map()) return error;
        const std::string_view operation = view["operation"].text();
        if (operation == "read") error.operation = DiskOperation::read;
        if (operation == "sync") error.operation = DiskOperation::sync;
        error.nth = view["nth"].integer();
        if (!view["partial"].in_file()) return error;
        error.percent = parse_share(view["partial"].text()).value_or(0);
        if (error.operation != DiskOperation::write)
            add(view["partial"].place(),
                "\"partial\" applies only to writes; remove it, or write \"operation: write\"");
        return error;
    }

    template <class Write>
        requires(std::is_same_v<Write, DiskLoseWrite> || std::is_same_v<Write, DiskMisdirect>)
    Write read(Kind<Write>, const ShapedValue& view) {
        Write write{nodes(view)};
        if (view.is_map()) write.nth = view["nth"].integer();
        return write;
    }

    DiskCorrupt read(Kind<DiskCorrupt>, const ShapedValue& view) {
        const DiskCorrupt corrupt{nodes(view), view["partition"].partition(),
                                  core::Offset{parse_integer(view["offset"].text()).value_or(0)}};
        if (parse_partition(view["partition"].text()))
            names_.check_partition(corrupt.partition, view["partition"].place());
        return corrupt;
    }

    CrashAt read(Kind<CrashAt>, const ShapedValue& view) {
        const std::string_view applied = view["applied"].text();
        return {nodes(view), view["operation"].integer(),
                applied == "whole"  ? Applied::whole
                : applied == "part" ? Applied::part
                                    : Applied::none};
    }

    ClockSkew read(Kind<ClockSkew>, const ShapedValue& view) {
        return {nodes(view), view["by"].instant() - core::Instant{}};
    }
    ClockDrift read(Kind<ClockDrift>, const ShapedValue& view) {
        return {nodes(view), view["ppm"].integer()};
    }

    ClockForward read(Kind<ClockForward>, const ShapedValue& view) {
        if (view.is_scalar()) return {view.duration()};
        return {view["by"].duration(), view["over"].duration()};
    }

    Elect read(Kind<Elect>, const ShapedValue& view) {
        Elect elect;
        elect.partition = view["partition"].partition();
        if (parse_partition(view["partition"].text()))
            names_.check_partition(elect.partition, view["partition"].place());
        elect.leader = read_nodes(view["leader"], names_);
        for (const NodeRef& leader : elect.leader)
            names_.check_broker(leader, view["leader"].place());
        elect.unclean = view["unclean"].boolean();
        return elect;
    }

    Scale read(Kind<Scale>, const ShapedValue& view) {
        names_.check_family(view["client"].text(), view["client"].place());
        return {view["client"].string(), view["instances"].small_integer()};
    }

    CreateTopic read(Kind<CreateTopic>, const ShapedValue& view) {
        const Topic* topic = names_.topic(view["topic"].text());
        if (topic == nullptr) return {};
        return {*topic, topic->deleted && view.node()->entries.size() == 1};
    }

    DeleteTopic read(Kind<DeleteTopic>, const ShapedValue& view) {
        if (is_topic_name(view.text())) names_.check_topic(view.text(), view.place());
        return {view.string()};
    }

    Heal read(Kind<Heal>, const ShapedValue& view) {
        return {view.text() == "all" ? std::string{} : view.string()};
    }

    AddPartitions read(Kind<AddPartitions>, const ShapedValue& view) {
        const AddPartitions growth{view["topic"].string(), view["to"].small_integer()};
        if (!is_topic_name(growth.topic) ||
            !names_.check_topic(growth.topic, view["topic"].place()))
            return growth;
        const std::int32_t before = names_.topic(growth.topic)->partitions;
        if (growth.to <= before)
            add(view["to"].place(),
                fmt::format(
                    "\"to\" must be greater than the initial partition count of {}, which is {}",
                    growth.topic, before));
        return growth;
    }

    DeleteRecords read(Kind<DeleteRecords>, const ShapedValue& view) {
        const DeleteRecords deletion{
            view["partition"].partition(),
            core::Offset{parse_integer(view["before"].text()).value_or(0)}};
        if (parse_partition(view["partition"].text()))
            names_.check_partition(deletion.partition, view["partition"].place());
        return deletion;
    }

    ResetOffsets read(Kind<ResetOffsets>, const ShapedValue& view) {
        using To = ResetOffsets::To;
        ResetOffsets reset{.group = view["group"].string(), .topic = view["topic"].string()};
        names_.check_group(reset.group, view["group"].place());
        if (is_topic_name(reset.topic)) names_.check_topic(reset.topic, view["topic"].place());
        const std::string_view to = view["to"].text();
        if (to == "latest") {
            reset.to = To::latest;
        } else if (const auto offset = parse_integer(to)) {
            reset.to = To::offset;
            reset.offset = core::Offset{*offset};
        } else if (to != "earliest") {
            reset.to = To::time;
            reset.time = view["to"].instant();
        }
        return reset;
    }

    Expire read(Kind<Expire>, const ShapedValue& view) {
        Expire expire{view["group"].string(), view["member"].string(),
                      view["transaction"].string()};
        if (!view.is_map()) return expire;
        if (expire.group.empty() == expire.transaction.empty())
            add(view.place(), R"("expire" needs exactly one of "group" and "transaction")");
        else if (!expire.group.empty())
            names_.check_group(expire.group, view["group"].place());
        else if (!expire.member.empty())
            add(view["member"].place(), R"(a transaction has no "member"; remove it)");
        else
            names_.check_transactional_id(expire.transaction, view["transaction"].place());
        return expire;
    }

    SetQuota read(Kind<SetQuota>, const ShapedValue& view) {
        SetQuota set{.client = view["client"].string(), .quota = read_quota(view)};
        if (view.is_map() && set.quota == Quota{})
            add(view.place(),
                "a quota needs \"producer.byte.rate\", \"consumer.byte.rate\" or "
                "\"request.percentage\"");
        if (view["client"].in_file())
            set.clients = names_.check_clients(set.client, view["client"].place());
        return set;
    }

    SetConfig read(Kind<SetConfig>, const ShapedValue& view) {
        return read_set_config(view, names_);
    }
    Reassign read(Kind<Reassign>, const ShapedValue& view) { return read_reassign(view, names_); }

    SendMore read(Kind<SendMore>, const ShapedValue& view) {
        SendMore send{view["client"].string(), read_send(view, diagnostics_)};
        check_send_names(view, names_);
        if (!names_.check_producer(send.client, view["client"].place())) return send;
        if (send.entry.calls.empty() && !names_.sends_to_topics(send.client))
            add(view["client"].place(), fmt::format("{} only calls services, so it has no "
                                                    "producer; name a client that sends to a topic",
                                                    send.client));
        return send;
    }

    OneOf read(Kind<OneOf>, const ShapedValue& view) {
        OneOf one_of;
        for (const ShapedValue& item : view.items()) one_of.actions.push_back(read(item));
        return one_of;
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
        fault.id = view["id"].string();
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
