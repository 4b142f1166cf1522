#include "sim/tell/report/figure_words.h"

#include "sim/language/speech.h"
#include "sim/scenario/check_table.h"

namespace brokerscope::sim {

namespace {

struct FigureName {
    std::string_view name;
    Translatable words;
};

constexpr FigureName figure_names[] = {
    {"sent", msg("sent")},
    {"acked", msg("acked")},
    {"failed", msg("failed")},
    {"unknown", msg("a figure", "unknown")},
    {"polled", msg("a figure", "read")},
    {"processed", msg("processed")},
    {"alarms", msg("alarms")},
    {"retries", msg("retries")},
    {"rebalances", msg("rebalances")},
    {"elections", msg("elections")},
    {check_name(Check::lost_acked), msg("acked but lost")},
    {check_name(Check::lost_delivery), msg("never read")},
    {check_name(Check::lost_effect), msg("side effect missing")},
    {check_name(Check::lost_silent), msg("lost silently")},
    {check_name(Check::lost_unheard), msg("dropped without notice")},
    {check_name(Check::dup_log), msg("duplicates in log")},
    {check_name(Check::dup_delivery), msg("delivered twice")},
    {check_name(Check::dup_effect), msg("duplicate effects")},
    {check_name(Check::order_log), msg("reordered pairs of one producer")},
    {check_name(Check::order_key), msg("out of order by key")},
    {check_name(Check::order_global), msg("swapped pairs overall")},
    {check_name(Check::ghost_effect), msg("partial dual writes")},
    {check_name(Check::aborted_read), msg("aborted records read")},
    {check_name(Check::dirty_read), msg("read before the commit")},
    {check_name(Check::torn_txn), msg("torn transactions")},
    {check_name(Check::txn_lost), msg("lost transactions")},
    {check_name(Check::hung_txn), msg("hanging transactions")},
    {check_name(Check::eos_loop), msg("not processed exactly once")},
    {check_name(Check::write_cycle), msg("interleaved transactions")},
    {check_name(Check::read_cycle), msg("circular reads")},
    {check_name(Check::inconsistent_offset), msg("offsets with two records")},
    {check_name(Check::phantom), msg("read but never sent there")},
    {check_name(Check::unseen), msg("not yet consumed")},
    {"requests.fetch", msg("a figure", "Fetch requests")},
    {"requests.produce", msg("Produce requests")},
    {"produce.throughput.bytes", msg("bytes written")},
    {"consume.throughput", msg("records read per second")},
    {"consume.throughput.bytes", msg("bytes read")},
    {"batch.records.p50", msg("records per batch")},
    {"batch.size.p50", msg("batch size")},
    {"copies", msg("copies of each byte")},
    {"throttle.time", msg("time throttled")},
    {"cpu.time", msg("broker CPU time")},
    {"page.cache.misses", msg("pages read from disk")},
    {"produce.latency.p50", msg("median ack latency")},
    {"produce.latency.p99", msg("p99 ack latency")},
    {"produce.latency.max", msg("max ack latency")},
    {"append.latency.p50", msg("median append latency")},
    {"append.latency.max", msg("longest request at the leader")},
    {"consume.latency.p50", msg("median delivery latency")},
    {"consume.latency.max", msg("max delivery latency")},
    {"produce.throughput", msg("records written per second")},
    {"device.writes", msg("disk writes")},
    {"device.reads", msg("disk reads")},
    {"device.reads.bytes", msg("bytes read from disk")},
    {"call.latency.p50", msg("median response time")},
};

constexpr std::string_view unavailable = "unavailable.";

}  // namespace

std::string figure_words(std::string_view name, std::string_view language) {
    const Speech say(language);
    for (const FigureName& figure : figure_names)
        if (figure.name == name) return say(figure.words);
    if (name.starts_with(unavailable))
        return say("{} unavailable", name.substr(unavailable.size()));
    return std::string(name);
}

}  // namespace brokerscope::sim
