// Why something is promised or not, in Chinese.

#include "sim/tell/report/report_text.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace brokerscope::sim {

namespace {

constexpr std::pair<std::string_view, std::string_view> chinese[] = {
    {"min.insync.replicas of 1", "min.insync.replicas 为 1"},
    {"more disks lost than may be", "损坏的磁盘超过了允许的数量"},
    {"a disk has not kept what it confirmed", "有磁盘没有保住它确认过的数据"},
    {"committed records are gone", "已提交的消息没了"},
    {"a leader takes any batch of an unknown producer as its first",
     "对不认识的生产者，Leader 把收到的任何一批都当作第一批"},
    {"a broker that starts again knows a producer's last batch",
     "重新启动的 broker 只记得每个生产者的最后一批"},
    {"a new producer epoch numbers anew what has no answer",
     "生产者换了 epoch，还没有回应的批次都重新编号"},
    {"a log let records go before they were read", "还没读到，日志就已经清除了消息"},
    {"a request from before a crash came late", "宕机之前发出的请求后来才写入"},
    {"several consumers by hand in one group", "同一组里有多个手动分配的消费者"},
    {"a fault never ends", "有故障一直不结束"},
    {"it polls on while its workers have records", "工作线程还没处理完，它就继续 poll"},
    {"it closes over a record that it has not processed", "遇到处理不了的消息就关闭"},
    {"it goes on while what failed waits", "失败的消息还在等，它就继续往下处理"},
    {"applications were still at work when the run ended", "运行结束时应用还在工作"},
    {"offsets are reset past records", "重置偏移量时越过了消息"},
    {"offsets are reset to earlier records", "偏移量被重置到更早的消息"},
    {"keys in several topics", "带键的消息分在几个主题里"},
    {"a deleted topic comes back with default.replication.factor",
     "删掉的主题会按 default.replication.factor 重新建立"},
    {"a poll's records take longer than max.poll.interval.ms",
     "一次 poll 的消息处理得比 max.poll.interval.ms 还久"},
    {"a commit came later than the one that was sent after it", "先发出的提交比后发出的到得更晚"},
    {"an unclean election", "不干净的 Leader 选举"},
    {"a power loss without KIP-966", "没有 KIP-966 时断电"},
    {"acks is not all", "acks 不是 all"},
    {"no idempotence", "没有开启幂等"},
    {"idempotence, or max.in.flight.requests.per.connection=1",
     "幂等，或 max.in.flight.requests.per.connection=1"},
    {"the application sends again", "应用会自己重发"},
    {"the application sends again after a restart", "应用重启后会重发"},
    {"several requests in flight without idempotence", "没有幂等却有多个在途请求"},
    {"the application ignores answers", "应用不看响应"},
    {"several workers take records of one key", "多个线程处理同一个键的消息"},
    {"a process may die with what it has not sent", "进程可能带着未发出的消息一起消失"},
    {"the partitioner ignores keys", "分区器不看键"},
    {"a business order across producers", "业务顺序跨越多个生产者"},
    {"partitions chosen by hand", "分区由人指定"},
    {"several producers", "有多个生产者"},
    {"several topics", "有多个主题"},
    {"several partitions", "有多个分区"},
    {"several workers", "有多个线程"},
    {"it seeks, whatever its group has committed", "消费者自己 seek，不管组提交到哪里"},
    {"no setting promises it", "没有哪项配置能保证：取决于应用"},
    {"a consumer without a group", "消费者不属于任何组"},
    {"it commits before it processes", "先提交，后处理"},
    {"it commits after it has processed", "先处理，后提交"},
    {"it commits what it has processed", "只提交处理完的消息"},
    {"what is stored is not looked for again", "存下的工作不会再被取出"},
    {"it commits beyond what is still open", "提交越过了还没处理完的消息"},
    {"the client library commits what it has handed out", "客户端库提交的是已交出的消息"},
    {"it skips what fails", "处理失败就跳过"},
    {"a tombstone goes after delete.retention.ms", "墓碑消息过了 delete.retention.ms 就清除"},
    {"dead letters wait for somebody", "死信还等着有人处理"},
    {"a topic gets more partitions", "有主题增加分区"},
    {"producers without KAFKA-19012", "生产者没有 KAFKA-19012"},
    {"a real program commits what it likes", "提交什么由真实程序自己决定"},
    {"a real program reads where it likes", "从哪里读由真实程序自己决定"},
    {"a real program chooses its partitions", "写哪个分区由真实程序自己决定"},
    {"what a real program does about a failure is not seen", "看不到真实程序怎样处理失败"},
    {"several producers have one client.id", "多个生产者共用一个 client.id"},
    {"a topic is deleted", "有主题被删除"},
    {"an emptied disk without KIP-903", "没有 KIP-903 时磁盘被清空"},
    {"auto.offset.reset is not earliest", "auto.offset.reset 不是 earliest"},
    {"every configuration", "任何配置"},
    {"faults end and everything settles", "故障结束后一切恢复平静"},
    {"it commits what it has stored", "只提交已存好的消息"},
    {"librdkafka before 1.9 forgets its sequence numbers", "librdkafka 1.9 之前会忘掉序列号"},
    {"one log, read in order", "一份日志，按序读取"},
    {"the run ends before everything has settled", "一切平静之前运行就结束了"},
    {"who loses a partition may finish its work later", "失去分区的成员可能稍后才做完手上的事"},
    {"one partition and one worker a key", "每个键一个分区、一个线程"},
    {"one producer, one partition, one worker", "一个生产者、一个分区、一个线程"},
};

}  // namespace

std::string in_words(const Promise& promise, std::string_view language) {
    const auto* known =
        std::ranges::find(chinese, promise.because, [](const auto& pair) { return pair.first; });
    const bool translated = language == "zh" && known != std::end(chinese);
    return translated ? std::string(known->second) : promise.because;
}

}  // namespace brokerscope::sim
