#pragma once
// What a random scenario contains and what it will do without faults, so that its faults can be
// aimed at something that happens. Times are estimates in milliseconds. Internal to this folder.

#include "sim/search/generate/dice.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace brokerscope::sim {

struct Cast {
    struct Topic {
        std::string name;
        std::int64_t partitions = 1;
        std::int64_t replicas = 1;
        /// Broker IDs for each partition, leader first. Empty if the controller assigns them.
        std::vector<std::vector<std::int64_t>> assignment;
        bool is_compacted = false;
    };
    /// The records of one `send` entry.
    struct Flow {
        std::size_t client = 0;
        std::size_t topic = 0;
        std::int64_t start = 0;
        std::int64_t end = 0;
        std::int64_t records = 0;
        std::int64_t requests = 1;  ///< a lower bound for its Produce requests
        std::int64_t partition = 0;
        /// A lower bound for the records in `partition`; 0 if the partitioner may avoid it.
        std::int64_t records_there = 0;
        bool is_accepted = true;  ///< false if the brokers reject its records
    };
    struct Client {
        std::string family;
        std::int64_t instances = 1;
        bool sends = false;  ///< otherwise it consumes

        // Of a producer.
        std::int64_t records = 0;
        bool gets_responses = true;
        bool is_idempotent = true;
        bool has_database = false;

        // Of a transactional producer or processor.
        std::string transactional_id = {};
        std::int64_t transactions = 0;  ///< a lower bound

        // Of a consumer.
        std::string group;  ///< empty: none
        std::size_t topic = 0;
        bool subscribes = false;
        bool uses_consumer_protocol = false;  ///< KIP-848
        bool commits = false;
        bool processes = false;
        std::int64_t ready = 0;     ///< when it has its partitions
        std::int64_t receives = 0;  ///< a lower bound for the records that it polls
        std::int64_t session_timeout = 45'000;

        /// The node of instance `number`, from 1.
        std::string instance(std::int64_t number) const {
            return instances == 1 ? family : family + "-" + std::to_string(number);
        }
    };
    std::int64_t brokers = 1;
    std::int64_t log_dirs = 1;  ///< of each broker: `/data/1`, `/data/2` ...
    std::int64_t broker_session_timeout = 9'000;
    std::int64_t replica_lag_time = 30'000;
    bool flushes_every_append = false;
    std::vector<Topic> topics;
    std::vector<Client> clients;
    /// The first one is the main flow: the brokers accept it, and most faults are aimed at it.
    std::vector<Flow> flows;
};

/// The `faults` section, one entry per line.
std::string ordinary_faults(const Cast& cast, Dice& dice);

}  // namespace brokerscope::sim
