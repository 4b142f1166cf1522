#include "sim/world/network/paths.h"

#include "core/base/assert.h"
#include "core/base/int128.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {
/// How long `bytes` take to pass, rounded up to whole nanoseconds.
core::Duration transmission(std::int64_t bytes, Bandwidth bandwidth) {
    constexpr std::int64_t second = 1'000'000'000;
    if (bandwidth <= 0 || bytes <= 0) return {};
    if (bytes <= INT32_MAX) return core::Duration{(bytes * second - 1) / bandwidth + 1};
    const std::int64_t whole = bytes / bandwidth;
    const std::int64_t rest = bytes % bandwidth;
    const core::Int128 part = (core::Int128{rest} * second + bandwidth - 1) / bandwidth;
    return core::Duration{whole * second + static_cast<std::int64_t>(part)};
}

/// `amount` times `part` / `whole`, rounded up.
std::int64_t scaled(std::int64_t amount, core::Duration part, core::Duration whole) {
    return static_cast<std::int64_t>((core::Int128{amount} * part.ns + whole.ns - 1) / whole.ns);
}
}  // namespace

Paths::Paths(NetworkOptions options, StreamMaker make_stream)
    : options_(std::move(options)), make_stream_(std::move(make_stream)) {
    build_topology();
}

void Paths::build_topology() {
    for (const LinkOptions& link : options_.links) {
        const Vertex a = topology_.vertex(link.a);
        const Vertex b = topology_.vertex(link.b);
        topology_.add_link(a, b, link.latency.typical());
        configured_[{a.value, b.value}] = &link;
        configured_[{b.value, a.value}] = &link;
    }
}

void Paths::add_node(const std::string& name) { vertices_.push_back(topology_.vertex(name)); }

NodeId Paths::node_of(std::string_view name) const {
    const auto vertex = topology_.find(name);
    ASSERT(vertex, "no node or switch of this name");
    const auto found = std::find(vertices_.begin(), vertices_.end(), *vertex);
    ASSERT(found != vertices_.end(), "a switch is cut from another by the link between them");
    return NodeId{static_cast<std::uint32_t>(found - vertices_.begin())};
}

Paths::Link& Paths::link(Vertex from, Vertex to) {
    std::unique_ptr<Link>& link = links_[{from.value, to.value}];
    if (link) return *link;
    const auto configured = configured_.find({from.value, to.value});
    link = std::make_unique<Link>();
    const bool direct = configured == configured_.end();
    link->latency = direct ? options_.latency : configured->second->latency;
    link->bandwidth = direct ? options_.bandwidth : configured->second->bandwidth;
    link->stream = make_stream_("link/" + topology_.name(from) + "/" + topology_.name(to));
    return *link;
}

void Paths::find_route(Pair pair, Path& path) {
    const Vertex from = vertices_.at(pair.first);
    const Vertex to = vertices_.at(pair.second);
    auto route = from == to ? std::nullopt : topology_.route(from, to);
    path.has_route = true;
    if (!route && !links_down_.empty()) {
        for (const auto& [down, times] : links_down_)
            topology_.set_up(Vertex{down.first}, Vertex{down.second}, true);
        // Where the whole topology has a route, the lack of one is the cut's doing.
        path.has_route = !topology_.route(from, to);
        for (const auto& [down, times] : links_down_)
            topology_.set_up(Vertex{down.first}, Vertex{down.second}, false);
        if (!path.has_route && !path.route.empty()) return;
    }
    path.route.clear();
    if (!route) {
        path.route.push_back(&link(from, to));
        return;
    }
    for (std::size_t i = 1; i < route->size(); ++i)
        path.route.push_back(&link((*route)[i - 1], (*route)[i]));
}

void Paths::find_routes() {
    for (const auto& [pair, path] : paths_) find_route(pair, *path);
}

Paths::Path& Paths::path(NodeId from, NodeId to) {
    const std::uint64_t key = std::uint64_t{from.value} << 32 | to.value;
    if (const std::uint32_t known = path_index_.find(key); known != core::FlatMap::none)
        return *indexed_[known];
    Path& path = *(paths_[{from.value, to.value}] = std::make_unique<Path>());
    path_index_.set(key, static_cast<std::uint32_t>(indexed_.size()));
    indexed_.push_back(&path);
    find_route({from.value, to.value}, path);
    return path;
}

core::Instant Paths::Link::pass(core::Instant at, core::Duration took) {
    // Frames are reckoned in the order in which they were sent; one that comes to a later link of
    // its route before the others passes before them.
    if (at + took <= busy_from) return at + took;
    if (at > busy_until) busy_from = at;
    busy_until = std::max(at, busy_until) + took;
    return busy_until;
}

const Latency* Paths::Path::slow_latency() const {
    for (const Slowing& slowing : slowings | std::views::reverse)
        if (slowing.latency) return &*slowing.latency;
    return nullptr;
}

Bandwidth Paths::Path::bandwidth(const Link& link) const {
    for (const Slowing& slowing : slowings | std::views::reverse)
        if (slowing.bandwidth && &link == route.front()) return *slowing.bandwidth;
    return link.bandwidth;
}

core::Instant Paths::carry(NodeId from, NodeId to, core::Instant now, Passage& passage) {
    const Path& way = path(from, to);
    const Latency* const slow_latency = way.slow_latency();
    core::Instant at = now;
    core::Instant sent = now;
    for (Link* link : way.route) {
        const bool first = link == way.route.front();
        const core::Duration took = transmission(passage.bytes, way.bandwidth(*link));
        at = link->pass(at, took);
        if (first) {
            passage.sending = took;
            sent = at;
        }
        if (!slow_latency)
            at = at + link->latency.draw(link->stream);
        else if (first)
            at = at + slow_latency->draw(link->stream);
    }
    passage.travel = at - sent;
    passage.slow_latency = slow_latency ? std::optional(slow_latency->typical()) : std::nullopt;
    return at;
}

std::set<std::pair<NodeId, NodeId>> Paths::free_links(NetworkChange change, core::Instant now) {
    std::set<std::pair<NodeId, NodeId>> users;
    const auto found = changes_.find(change);
    if (found == changes_.end()) return users;
    for (const Pair& slowed : found->second.slowed) {
        Link* const first = paths_.at(slowed)->route.front();
        first->busy_until = std::min(first->busy_until, now);
        for (const auto& [pair, way] : paths_) {
            if (way->route.front() != first) continue;
            users.emplace(NodeId{pair.first}, NodeId{pair.second});
            // Later links are reserved for the time at which the slow frames would have come.
            for (Link* link : way->route)
                if (link->busy_from > now) link->busy_from = link->busy_until = now;
        }
    }
    return users;
}

core::Instant Paths::carry_on(NodeId from, NodeId to, core::Instant now, core::Instant due,
                              Passage& passage) {
    if (const core::Duration unsent = due - passage.travel - now; unsent.ns > 0) {
        if (unsent < passage.sending)
            passage.bytes = scaled(passage.bytes, unsent, passage.sending);
        return carry(from, to, now, passage);
    }
    if (due <= now || !passage.slow_latency || passage.slow_latency->ns == 0) return due;
    const core::Duration latency = unhindered(from, to, 0);
    passage.travel = core::Duration{scaled((due - now).ns, latency, *passage.slow_latency)};
    passage.slow_latency = latency;
    return now + passage.travel;
}

core::Duration Paths::unhindered(NodeId from, NodeId to, std::int64_t bytes) {
    const Path& way = path(from, to);
    core::Duration sum = way.slow_latency() ? way.slow_latency()->typical() : typical(from, to);
    for (const Link* link : way.route) sum += transmission(bytes, way.bandwidth(*link));
    return sum;
}

core::Duration Paths::typical(NodeId from, NodeId to) {
    core::Duration sum;
    for (const Link* link : path(from, to).route) sum += link->latency.typical();
    return sum;
}

bool Paths::is_blocked(NodeId from, NodeId to) {
    const Path& way = path(from, to);
    return way.blocks > 0 || !way.has_route;
}

NetworkChange Paths::remember(Change change) {
    const NetworkChange number = next_change_;
    ++next_change_.value;
    changes_.emplace(number, std::move(change));
    return number;
}

void Paths::block(Change& change, NodeId from, NodeId to) {
    if (from == to) return;
    ++path(from, to).blocks;
    change.blocked.emplace_back(from.value, to.value);
}

NetworkChange Paths::cut(std::string_view a, std::string_view b) {
    Change change;
    const auto from = topology_.find(a);
    const auto to = topology_.find(b);
    if (from && to && topology_.has_link(*from, *to)) {
        const Pair pair = std::minmax(from->value, to->value);
        if (++links_down_[pair] == 1) topology_.set_up(*from, *to, false);
        change.links_down.push_back(pair);
        // Paths that nobody has used so far must know of the cut too.
        find_routes();
        return remember(std::move(change));
    }
    const NodeId one = node_of(a);
    const NodeId two = node_of(b);
    block(change, one, two);
    block(change, two, one);
    return remember(std::move(change));
}

NetworkChange Paths::one_way(NodeId from, NodeId to) {
    Change change;
    block(change, from, to);
    return remember(std::move(change));
}

NetworkChange Paths::isolate(NodeId node) {
    Change change;
    for (std::uint32_t other = 0; other < vertices_.size(); ++other) {
        block(change, node, NodeId{other});
        block(change, NodeId{other}, node);
    }
    return remember(std::move(change));
}

NetworkChange Paths::partition(const std::vector<std::vector<NodeId>>& groups) {
    Change change;
    for (const auto& here : groups)
        for (const auto& there : groups)
            if (&here != &there)
                for (const NodeId from : here)
                    for (const NodeId to : there) block(change, from, to);
    return remember(std::move(change));
}

NetworkChange Paths::slow(NodeId a, NodeId b, std::optional<Latency> latency,
                          std::optional<Bandwidth> bandwidth) {
    Change change;
    for (const auto& [from, to] : {std::pair{a, b}, std::pair{b, a}}) {
        path(from, to).slowings.push_back({next_change_, latency, bandwidth});
        change.slowed.emplace_back(from.value, to.value);
    }
    return remember(std::move(change));
}

void Paths::undo(NetworkChange number, const Change& what) {
    for (const Pair& pair : what.blocked) {
        Path& blocked = *paths_.at(pair);
        ASSERT(blocked.blocks > 0);
        --blocked.blocks;
    }
    for (const Pair& pair : what.slowed)
        std::erase_if(paths_.at(pair)->slowings,
                      [&](const Slowing& slowing) { return slowing.change == number; });
    for (const Pair& pair : what.links_down) {
        const auto down = links_down_.find(pair);
        ASSERT(down != links_down_.end());
        if (--down->second > 0) continue;
        links_down_.erase(down);
        topology_.set_up(Vertex{pair.first}, Vertex{pair.second}, true);
    }
    if (!what.links_down.empty()) find_routes();
}

void Paths::heal(NetworkChange change) {
    const auto found = changes_.find(change);
    if (found == changes_.end()) return;
    const Change what = std::move(found->second);
    changes_.erase(found);
    undo(change, what);
}

std::vector<NetworkChange> Paths::changes() const {
    const auto numbers = changes_ | std::views::keys;
    return {numbers.begin(), numbers.end()};
}

}  // namespace brokerscope::sim
