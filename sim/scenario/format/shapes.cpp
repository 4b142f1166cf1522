// The top of the file, the cluster and the services.

#include "sim/scenario/fault_models.h"
#include "sim/scenario/format/binding.h"
#include "sim/scenario/scenario.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim::scenario {
namespace {

using Words = std::string_view;

constexpr Words disk_profiles[] = {"hdd", "ssd", "nvme", "memory", "none"};
constexpr Words off_word[] = {"off"};
const Shape disk_like_shape{.what = "a disk profile", .words = disk_profiles};
const Shape disk_time_shape{.what = "a disk time", .scalar = Form::duration, .words = off_word};
const Shape disk_speed_shape{
    .what = "a disk throughput", .scalar = Form::bandwidth, .words = off_word};
const Shape disk_memory_shape{.what = "a size", .scalar = Form::size, .words = off_word};
const Shape disk_share_shape{
    .what = "a percentage of the page cache", .scalar = Form::share, .words = off_word};
template <Disk::Part part>
struct DiskPart {
    using Owner = Disk;
    static void read(const ShapedValue& view, Disk& disk, const Reading& reading) {
        if (view.in_file()) read_value(view, disk.changed[part], reading);
    }
    static std::string write(const Disk& disk, const Shape& shape) {
        const auto found = disk.changed.find(part);
        return found == disk.changed.end() ? "" : yaml_scalar(write_value(found->second, shape));
    }
};
template <Disk::Part part>
constexpr Binding disk_part = converted<DiskPart<part>>;
constexpr Key disk_profile_keys[] = {
    {"like", &disk_like_shape, "ssd", "the built-in profile that supplies every value not set here",
     member<&Disk::profile>},
    {"latency",
     &disk_time_shape,
     {},
     "latency of every request to the device",
     disk_part<Disk::Part::latency>},
    {"seek",
     &disk_time_shape,
     {},
     "seek time of a request that is not sequential with the previous one",
     disk_part<Disk::Part::seek>},
    {"rotation",
     &disk_time_shape,
     {},
     "time of one rotation; a request that seeks also waits half of it",
     disk_part<Disk::Part::rotation>},
    {"throughput",
     &disk_speed_shape,
     {},
     "throughput of the device",
     disk_part<Disk::Part::throughput>},
    {"pieces",
     &disk_memory_shape,
     {},
     "size of the fragments that files are stored in; off: files are contiguous",
     disk_part<Disk::Part::piece>},
    {"page.cache",
     &disk_memory_shape,
     {},
     "size of the page cache; default 1GiB",
     disk_part<Disk::Part::page_cache>},
    {"read.ahead",
     &disk_memory_shape,
     {},
     "maximum read-ahead beyond the requested bytes; default 128KiB",
     disk_part<Disk::Part::read_ahead>},
    {"writeback",
     &disk_time_shape,
     {},
     "age at which dirty pages are written without an fsync; default 30s",
     disk_part<Disk::Part::writeback>},
    {"dirty.background",
     &disk_share_shape,
     {},
     "percentage of dirty pages at which writeback starts immediately; default 10%",
     disk_part<Disk::Part::dirty_background>},
    {"dirty.limit",
     &disk_share_shape,
     {},
     "percentage of dirty pages at which writers block; default 20%",
     disk_part<Disk::Part::dirty_limit>},
};
const Shape disk_profile_shape{.what = "a disk profile",
                               .words = disk_profiles,
                               .keys = disk_profile_keys,
                               .word_key = "like",
                               .is_shown_short = true};
constexpr Words file_systems[] = {"ext4", "posix"};
const Shape file_system_shape{.what = "a file system", .words = file_systems};
constexpr Key disk_keys[] = {
    {"profile", &disk_profile_shape, "ssd",
     "hdd, ssd, nvme, memory or none, or a map of disk parameters", nested<Disk>},
    {"file.system", &file_system_shape, "ext4",
     "ext4, or posix, where an fsync of a file does not make its directory entry durable",
     member<&Disk::file_system>.if_changed()},
    {"size", &size_shape, {}, "the capacity of the disk; default: unlimited", member<&Disk::size>},
};

const Shape topic_settings_shape{.what = "topic settings", .names = Names::topic_settings};

constexpr Key broker_keys[] = {
    {"id", &id_shape, required, "the broker's ID, or a name that ends in it, such as broker-1",
     member<&Broker::id>},
    {"rack", &id_shape, {}, "the broker's rack", member<&Broker::rack>},
    {"disk", &disk_shape, {}, "the broker's disk, if it differs from cluster.disk"},
    {"start",
     &duration_shape,
     {},
     "when it joins the cluster; by default it boots with it",
     member<&Broker::start>},
    {"config", &broker_settings_shape, {}, "settings for this broker only"},
    include_keys[0],
};
const Shape broker_shape{.what = "a broker", .keys = broker_keys};
const Shape brokers_shape{.what = "a number of brokers, or a list of them",
                          .scalar = Form::integer,
                          .least = 1,
                          .most = 100,
                          .item = &broker_shape,
                          .items_least = 1,
                          .items_most = 100};

const Shape voters_shape{
    .what = "a number of controllers", .scalar = Form::integer, .least = 1, .most = 5};
constexpr Key controllers_keys[] = {
    {"combined", &voters_shape, required, "how many of the first brokers are also controllers"},
};
constexpr Key controller_keys[] = {
    {"rack", &id_shape, {}, "the controller's rack", member<&Controller::rack>}};
const Shape controller_shape{.what = "a controller", .keys = controller_keys};
const Shape controllers_shape{.what = "a number of controllers, or a list of them",
                              .scalar = Form::integer,
                              .least = 1,
                              .most = 5,
                              .item = &controller_shape,
                              .items_least = 1,
                              .items_most = 5,
                              .keys = controllers_keys};

const Shape release_shape{.what = "a version of Kafka", .scalar = Form::release};
const Shape fix_shape{.what = "a Kafka fix", .scalar = Form::fix};
const Shape fixes_shape{.what = "a list of fixes", .item = &fix_shape};

constexpr Words no_cpu[] = {"none"};
constexpr Words copies_words[] = {"zero", "four"};
const Shape copies_shape{.what = "the number of memory copies", .words = copies_words};
constexpr Key cpu_keys[] = {
    {"per.request", &duration_shape, "50us", "CPU time per request", member<&Cpu::per_request>},
    {"per.KiB", &duration_shape, "500ns", "CPU time per KiB of a request", member<&Cpu::per_kib>},
    {"copies", &copies_shape, "zero",
     "zero: zero-copy transfer from page cache to socket; four: the bytes are copied four times",
     member<&Cpu::four_copies>},
};
const Shape cpu_shape{.what = "the CPU settings", .words = no_cpu, .keys = cpu_keys};

const Shape between_shape{
    .what = "the two ends of a link", .item = &id_shape, .items_least = 2, .items_most = 2};
constexpr Key link_keys[] = {
    {"between", &between_shape, required,
     "the two ends: node names, or rack-NAME for a rack's switch", pair_of<&Link::a, &Link::b>},
    {"latency",
     &latency_shape,
     {},
     "one-way latency; default: the network's latency",
     member<&Link::latency>.always()},
    {"bandwidth",
     &bandwidth_shape,
     {},
     "bandwidth of this link; default: the network's bandwidth",
     member<&Link::bandwidth>.always()},
};
const Shape link_shape{.what = "a link", .keys = link_keys};
const Shape links_shape{.what = "a list of links", .item = &link_shape};
constexpr Key network_keys[] = {
    {"latency", &latency_shape, "500us", "one-way latency between two nodes",
     member<&NetworkSpec::latency>},
    {"bandwidth", &bandwidth_shape, "1GB/s", "bandwidth of a link in each direction",
     member<&NetworkSpec::bandwidth>},
    {"links",
     &links_shape,
     {},
     "the network topology; by default every pair of nodes has a direct link"},
};
const Shape network_shape{.what = "a network", .keys = network_keys};

const Shape replicas_shape{.what = "a list of replicas for each partition",
                           .item = &replica_list_shape,
                           .items_least = 1,
                           .items_most = 1'000};
const Shape factor_shape{
    .what = "the replication factor", .scalar = Form::integer, .least = 1, .most = 8};
constexpr Key topic_keys[] = {
    {"partitions",
     &partitions_shape,
     {},
     "number of partitions; default: the brokers' num.partitions",
     member<&Topic::partitions>.always()},
    {"replication.factor",
     &factor_shape,
     {},
     "number of replicas of each partition; default: the brokers' default.replication.factor",
     member<&Topic::replication_factor>.always()},
    {"replicas",
     &replicas_shape,
     {},
     "replica assignment: a list of broker IDs for each partition, preferred leader first",
     member<&Topic::replicas>},
    {"config", &topic_settings_shape, {}, "topic settings, by their Kafka names"},
    include_keys[0],
};
constexpr std::string_view topic_words[] = {"automatic"};
const Shape group_settings_shape{
    .what = "group settings", .own_names = Form::name, .value = &any_shape};
const Shape groups_shape{
    .what = "a map of groups", .own_names = Form::text, .value = &group_settings_shape};
const Shape topics_shape{.what = "a map of topics", .own_names = Form::name, .value = &topic_shape};

const Shape new_topic_shape{.what = "a topic", .scalar = Form::name};
constexpr auto create_topic_keys = [] {
    std::array<Key, std::size(topic_keys)> keys{};
    keys.front() = {"topic", &new_topic_shape, required, "the name of the new topic",
                    member<&Topic::name>};
    std::copy_n(topic_keys, keys.size() - 1, keys.begin() + 1);  // without "include"
    return keys;
}();

const Shape transaction_version_shape{
    .what = "a transaction version", .scalar = Form::integer, .least = 0, .most = 2};
constexpr Key feature_keys[] = {
    {"transaction.version",
     &transaction_version_shape,
     {},
     "2: every transaction has its own epoch (KIP-890), the default since 4.0; 0, 1: the old way"},
};
const Shape features_shape{.what = "feature levels", .keys = feature_keys};

constexpr Key cluster_keys[] = {
    {"brokers", &brokers_shape, "3",
     "the number of brokers, or a list of brokers with names, racks and disks"},
    {"controllers", &controllers_shape, "1",
     "the number of KRaft controllers, or a list with their racks"},
    {"config",
     &broker_settings_shape,
     {},
     "settings of brokers and controllers, by their Kafka names"},
    {"broker.config", &broker_settings_shape, {}, "overrides config on the brokers"},
    {"controller.config", &broker_settings_shape, {}, "overrides config on separate controllers"},
    {"version", &release_shape, "4.1", "the release of Kafka whose behavior is simulated"},
    {"features", &features_shape, {}, "the cluster's feature levels"},
    {"groups", &groups_shape, {}, "the settings of single groups, such as share.auto.offset.reset"},
    {"without",
     &fixes_shape,
     {},
     "Kafka fixes to disable, to reproduce the behavior of older versions"},
    {"cpu", &cpu_shape, {}, "simulated CPU time of the brokers"},
    {"network", &network_shape, {}, "latency, bandwidth and topology of the network"},
    {"disk", &disk_shape, {}, "the disks of brokers and controllers"},
    {"topics",
     &topics_shape,
     {},
     "topics that exist from the start, or that are created automatically"},
    include_keys[0],
};

const Shape queue_shape{
    .what = "a number of calls", .scalar = Form::integer, .least = 0, .most = 1'000'000};
constexpr Key service_keys[] = {
    {"takes", &latency_shape, "0s", "time from the start of a call to its side effect and response",
     member<&Service::takes>},
    {"rate",
     &rate_shape,
     {},
     "maximum number of calls started per second; default: unlimited",
     member<&Service::rate>},
    {"queue", &queue_shape, "100", "maximum number of waiting calls; further calls are rejected",
     member<&Service::queue>},
    {"effect",
     &id_shape,
     {},
     "the name of a side effect that is counted per record",
     member<&Service::effect>},
};
const Shape service_shape{.what = "a service", .keys = service_keys};
const Shape services_shape{
    .what = "a map of services", .own_names = Form::id, .value = &service_shape};

constexpr Words group_words[] = {"basics",      "ordering",     "duplicates",    "loss",
                                 "durability",  "disk",         "groups",        "offsets",
                                 "idempotence", "transactions", "control-plane", "clients",
                                 "performance", "patterns"};
const Shape group_shape{.what = "a scenario group", .words = group_words};
const Shape teaches_shape{.what = "glossary terms", .scalar = Form::id, .item = &id_shape};
const Shape source_shape{.what = "a source", .scalar = Form::text, .item = &words_shape};
const Shape seed_shape{.what = "a seed", .scalar = Form::integer, .least = 0};
const Shape level_shape{.what = "a behavior level", .scalar = Form::integer, .least = 1, .most = 4};
constexpr Words quiet_word[] = {"quiet"};
constexpr Words settle_words[] = {"all", "core", "none"};
const Shape run_until_shape{.what = "an end condition", .words = quiet_word, .names = Names::event};
const Shape settle_shape{.what = "the settle mode", .words = settle_words};
const Shape version_shape{.what = "a version", .scalar = Form::integer, .least = 0, .most = 100};
const Shape versions_shape{
    .what = "a map of APIs and versions", .names = Names::apis, .value = &version_shape};
const Shape choice_value_shape{.what = "the value of a random draw", .scalar = Form::choice};
const Shape index_shape{.what = "the index of a random draw", .scalar = Form::integer, .least = 0};
constexpr Key choice_keys[] = {
    {"stream", &words_shape, required, "the random stream, such as link/shop/broker-1",
     member<&Choice::stream>},
    {"index", &index_shape, required, "the index of the draw in the stream, from 0",
     member<&Choice::index>},
    {"value", &choice_value_shape, required, "the value that the draw returns"},
};
const Shape choice_shape{.what = "a choice", .keys = choice_keys};
const Shape choices_shape{.what = "a list of choices", .item = &choice_shape};
const Shape set_shape{.what = "a map of paths and values", .names = Names::set_paths};
constexpr Key variant_keys[] = {
    {"name", &id_shape, required, "the variant's name"},
    {"title", &text_shape, {}, "the variant's title"},
    {"set", &set_shape, {}, "the values to change, by dotted path"},
    {"faults", &fault_list_shape, {}, "replaces the base scenario's faults"},
    {"expect", &expect_shape, {}, "replaces the base scenario's expected results"},
};
const Shape variant_shape{.what = "a variant", .keys = variant_keys};
const Shape variants_shape{.what = "a list of variants", .item = &variant_shape, .items_most = 100};

const Shape fault_model_shape{.what = "a fault model", .words = fault_model_names};
const Shape fault_models_shape{
    .what = "a fault model", .words = fault_model_names, .item = &fault_model_shape};

constexpr Key scenario_keys[] = {
    {"scenario", &id_shape, required, "the scenario's ID, the same as the file name",
     member<&Scenario::id>},
    {"title", &text_shape, required, "the scenario's title", member<&Scenario::title>},
    {"summary", &text_shape, {}, "a short description", member<&Scenario::summary>},
    {"group", &group_shape, "basics", "the scenario's group in the library",
     member<&Scenario::group>},
    {"teaches", &teaches_shape, {}, "glossary terms", member<&Scenario::teaches>},
    {"source", &source_shape, {}, "references for the scenario", member<&Scenario::source>},
    {"seed", &seed_shape, "1", "the seed for all random choices", member<&Scenario::seed>},
    {"behavior.level",
     &level_shape,
     {},
     "only in files of release 0.4.0: the release whose defaults apply"},
    {"duration", &duration_shape, "10min", "the maximum virtual time before the run settles",
     member<&Scenario::duration>},
    {"until", &run_until_shape, "quiet",
     "quiet (the clients have finished), or an event that ends the run"},
    {"settle", &settle_shape, "all", "how faults end before the checks run",
     member<&Scenario::settle>},
    {"cluster", &cluster_shape, required, "brokers, controllers, topics, network and disks"},
    {"clients", &client_list_shape, required, "the producers and consumers"},
    {"services", &services_shape, {}, "services that clients call directly, without Kafka"},
    {"faults", &fault_list_shape, {}, "the faults to inject"},
    {"fault.models", &fault_models_shape, {}, "the kinds of failure that sweep adds to each run"},
    {"expect", &expect_shape, required, "the expected results"},
    {"versions", &versions_shape, {}, "the highest API versions that clients may use"},
    {"choices", &choices_shape, {}, "fixed values for individual random draws"},
    {"variants", &variants_shape, {}, "variations of this scenario"},
    {"$schema",
     &words_shape,
     {},
     "where an editor finds the JSON Schema; it has no effect on a run"},
    {"lesson", &lesson_shape, {}, "a lesson based on this scenario"},
};

}  // namespace

const Shape disk_shape{
    .what = "a disk", .words = disk_profiles, .keys = disk_keys, .word_key = "profile"};
const Shape topic_shape{.what = "a topic", .words = topic_words, .keys = topic_keys};
const Shape broker_settings_shape{.what = "broker settings", .names = Names::broker_settings};
const Shape broker_number_shape{
    .what = "a broker ID", .scalar = Form::integer, .least = 0, .most = 2'999};
const Shape replica_list_shape{.what = "the replicas of a partition, leader first",
                               .item = &broker_number_shape,
                               .items_least = 1,
                               .items_most = 8};

const Key* Shape::key(std::string_view name) const {
    for (const Key& candidate : keys)
        if (candidate.name == name) return &candidate;
    return nullptr;
}

const Shape scenario_shape{.what = "a scenario", .keys = scenario_keys};
const Shape cluster_shape{.what = "a cluster", .keys = cluster_keys};
const Shape topic_name_shape{.what = "a topic", .scalar = Form::name};
const Shape service_name_shape{.what = "a name", .scalar = Form::id};
const Shape partitions_shape{
    .what = "a number of partitions", .scalar = Form::integer, .least = 1, .most = 10'000};
const Shape create_topic_shape{.what = "a new topic", .keys = create_topic_keys};
const Shape size_shape{.what = "a size", .scalar = Form::size};
const Shape rate_shape{.what = "a rate", .scalar = Form::rate};
const Shape include_shape{
    .what = "a file name, or a list of them", .scalar = Form::text, .item = &words_shape};
const Shape latency_shape{.what = "a latency", .scalar = Form::latency};
const Shape duration_shape{.what = "a duration", .scalar = Form::duration};
const Shape instant_shape{.what = "a time", .scalar = Form::instant};
const Shape integer_shape{.what = "an integer", .scalar = Form::integer};
const Shape count_shape{.what = "a count", .scalar = Form::integer, .least = 1};
const Shape boolean_shape{.what = "true or false", .scalar = Form::boolean};
const Shape id_shape{.what = "a name", .scalar = Form::id};
const Shape words_shape{.what = "a string", .scalar = Form::text};
const Shape text_shape{.what = "a string, or a map of languages",
                       .scalar = Form::text,
                       .names = Names::languages,
                       .value = &words_shape};
const Shape any_shape{.what = "a value", .scalar = Form::any};
const Shape bandwidth_shape{.what = "a bandwidth", .scalar = Form::bandwidth};
const Shape partition_shape{.what = "a partition", .scalar = Form::partition};
const Shape record_shape{.what = "a record", .scalar = Form::record};
const Shape pending_shape{.what = "something that is not modeled yet"};

}  // namespace brokerscope::sim::scenario
