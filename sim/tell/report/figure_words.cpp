#include "sim/tell/report/figure_words.h"

#include "sim/scenario/check_table.h"

namespace brokerscope::sim {

namespace {

struct FigureName {
    std::string_view name;
    std::string_view en;
    std::string_view zh;
};

constexpr FigureName figure_names[] = {
    {"sent", "sent", "已发送"},
    {"acked", "acked", "已确认"},
    {"failed", "failed", "失败"},
    {"unknown", "unknown", "不明"},
    {"polled", "read", "已取到"},
    {"processed", "processed", "已处理"},
    {"alarms", "alarms", "报警"},
    {"retries", "retries", "重试"},
    {"rebalances", "rebalances", "重平衡"},
    {"elections", "elections", "选举"},
    {check_name(Check::lost_acked), "acked but lost", "确认后丢失"},
    {check_name(Check::lost_delivery), "never read", "没有取到"},
    {check_name(Check::lost_effect), "side effect missing", "没有生效"},
    {check_name(Check::lost_silent), "lost silently", "丢失且无人知晓"},
    {check_name(Check::lost_unheard), "dropped without notice", "放弃且无人理会"},
    {check_name(Check::dup_log), "duplicates in log", "日志中重复"},
    {check_name(Check::dup_delivery), "delivered twice", "重复投递"},
    {check_name(Check::dup_effect), "duplicate effects", "重复生效"},
    {check_name(Check::order_log), "reordered pairs of one producer", "同一生产者乱序的消息对"},
    {check_name(Check::order_key), "swapped pairs by key", "同键顺序颠倒的消息对"},
    {check_name(Check::order_global), "swapped pairs overall", "整体顺序颠倒的消息对"},
    {check_name(Check::ghost_effect), "partial dual writes", "只做了一半"},
    {check_name(Check::aborted_read), "aborted records read", "读到已中止的消息"},
    {check_name(Check::dirty_read), "read before the commit", "提交前就被读到"},
    {check_name(Check::torn_txn), "torn transactions", "被撕裂的事务"},
    {check_name(Check::txn_lost), "lost transactions", "丢失的事务"},
    {check_name(Check::hung_txn), "hanging transactions", "悬挂的事务"},
    {check_name(Check::eos_loop), "not processed exactly once", "未做到精确一次"},
    {check_name(Check::write_cycle), "interleaved transactions", "交错的事务"},
    {check_name(Check::read_cycle), "circular reads", "循环读取"},
    {check_name(Check::inconsistent_offset), "offsets with two records", "对应两条消息的偏移量"},
    {check_name(Check::phantom), "read but never sent there", "读到了，却没人发到这里"},
    {check_name(Check::unseen), "not yet consumed", "消费者没有读到"},
    {"requests.fetch", "Fetch requests", "Fetch 请求"},
    {"requests.produce", "Produce requests", "Produce 请求"},
    {"produce.throughput.bytes", "bytes written", "写入字节"},
    {"consume.throughput", "records read per second", "每秒读取的消息"},
    {"consume.throughput.bytes", "bytes read", "读取字节"},
    {"batch.records.p50", "records per batch", "每批消息数"},
    {"batch.size.p50", "batch size", "每批大小"},
    {"copies", "copies of each byte", "每个字节的拷贝次数"},
    {"throttle.time", "time throttled", "因配额等待"},
    {"cpu.time", "broker CPU time", "Broker 处理器工作时间"},
    {"page.cache.misses", "pages read from disk", "从磁盘读的页"},
    {"produce.latency.p50", "median ack latency", "成功通常要等"},
    {"produce.latency.p99", "p99 ack latency", "99% 在此时间内成功"},
    {"produce.latency.max", "max ack latency", "全部在此时间内成功"},
    {"append.latency.p50", "median append latency", "写入一条通常用时"},
    {"append.latency.max", "longest request at the leader", "请求在 Leader 上最长用时"},
    {"consume.latency.p50", "median delivery latency", "读到通常用时"},
    {"consume.latency.max", "max delivery latency", "读到最长用时"},
    {"produce.throughput", "records written per second", "每秒写入的消息"},
    {"device.writes", "disk writes", "写磁盘的次数"},
    {"device.reads", "disk reads", "读磁盘的次数"},
    {"device.reads.bytes", "bytes read from disk", "从磁盘读取"},
    {"call.latency.p50", "median response time", "响应通常要等"},
};

constexpr std::string_view unavailable = "unavailable.";

}  // namespace

std::string figure_words(std::string_view name, std::string_view language) {
    const bool chinese = language == "zh";
    for (const FigureName& figure : figure_names)
        if (figure.name == name) return std::string(chinese ? figure.zh : figure.en);
    if (name.starts_with(unavailable))
        return std::string(name.substr(unavailable.size())) +
               (chinese ? " 不可用" : " unavailable");
    return std::string(name);
}

}  // namespace brokerscope::sim
