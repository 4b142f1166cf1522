#pragma once
// Clients and their databases, as a column of boxes. A box holds shelves: a title, and the records
// that it counts. Where the height does not suffice, the least important shelves give way.

#include "sim/picture/stage/client_code.h"
#include "sim/picture/stage/pad.h"

namespace brokerscope::sim::stage {

struct Shelf {
    /// No shelf has room for more, so whoever fills it may leave out the others.
    static constexpr std::size_t cards_max = 48;
    /// The stage shrinks before a required shelf gives way.
    enum class Need : std::uint8_t { optional, wanted, required };
    enum class Tone : std::uint8_t { quiet, strong, harm };

    std::string title;
    Need need = Need::wanted;
    Tone tone = Tone::quiet;
    int rows = 0;  ///< of cards; 0: it is a line of text
    std::vector<Card> cards = {};
    std::int64_t total = 0;  ///< if there are more than `cards`
    bool is_queue = false;   ///< it is a tray, and its first cards matter more than its last
    double fill = 0;         ///< the part of the tray's capacity that is used
    std::string entity = {};
    std::string when_empty = {};    ///< written in the place of a tray without cards
    std::optional<Code> code = {};  ///< in place of a title and cards
};

struct Box {
    std::string node;  ///< empty: it is outside the cluster and its clients
    Icon icon = Icon::none;
    std::vector<Shelf> shelves = {};
    const Cast::Reader* group = nullptr;  ///< whose frame is around it
    double foot = 0;                      ///< kept free for the host's own control
    Rect rect = {};
};

double least_height(const Pad& pad, std::vector<Box> boxes, double width);
/// Sets each `rect`, around `middle`. Trays grow until the boxes are `height` high.
void arrange(const Pad& pad, std::vector<Box>& boxes, Rect area, double middle, double height = 0);
void draw_boxes(Pad& pad, const std::vector<Box>& boxes);
/// With its title in the first `header` pixels.
void draw_group_frame(Pad& pad, const Cast::Reader& group, Rect frame, double header);

/// At most `places`, in their order. Named and harmed records stay before others.
std::vector<Card> cards_in_view(const Pad& pad, const Shelf& shelf, std::size_t places);

std::vector<Box> producer_boxes(const Pad& pad, double foot);
/// Consumers, what their work did, and services.
std::vector<Box> consumer_boxes(const Pad& pad);
/// `Charged: 3`
std::string effect_title(const Pad& pad, std::string_view effect, std::int64_t count);
/// What a reader did with the records of `partitions`, in order, and which of them it skipped.
Shelf handled_shelf(const Pad& pad, const Cast::Reader& reader,
                    std::span<const trace::Partition> partitions);
/// `ttl`: of its deduplication IDs.
Shelf table_shelf(const Pad& pad, const std::string& table, const std::string& node,
                  std::optional<core::Duration> ttl = {});
/// Its producer ID and epoch, if that layer is on.
void add_producer_id(const Pad& pad, Box& box);

}  // namespace brokerscope::sim::stage
