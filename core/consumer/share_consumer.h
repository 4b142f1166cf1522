#pragma once
// A member of a share group (ShareConsumerImpl.java, ShareConsumeRequestManager.java).
//
// It has no position, and fetches only while the application waits in `poll`, which it does after
// a poll that returned nothing. An acknowledgment is valid only in the session that delivered its
// record, so it is lost with that session's connection.

#include "core/consumer/share_membership.h"
#include "core/protocol/share/share_fetch.h"

namespace brokerscope::core {

class ShareConsumer final : public RecordSource {
public:
    /// Of the callbacks, `ownership` is not used. Pre: there is a group.id.
    ShareConsumer(Env& env, ConsumerOptions options, ConsumerCallbacks callbacks);

    void subscribe(std::set<std::string> topics) override;
    /// In implicit mode, first accepts the records of the previous poll.
    /// Pre: in explicit mode, all of them have been acknowledged.
    std::vector<PolledRecords> poll() override;
    /// For explicit mode; sent by the next `poll` or `commit`. Does nothing for a record that is
    /// already acknowledged.
    void acknowledge(const TopicPartition& partition, Offset offset, AcknowledgeType type);
    /// The same for all records of the last poll.
    void acknowledge_all(AcknowledgeType type);
    /// Sends the acknowledgments now. `done` is called in a later input, when none is pending.
    /// The records of one that has failed are redelivered.
    void commit(std::function<void()> done = {});
    /// Sends the explicit acknowledgments, releases all other records, and leaves the group.
    void close(std::function<void()> done) override;

    bool is_explicit() const {
        return options_.config.acknowledgement_mode == AcknowledgementMode::explicitly;
    }
    /// It is a member, and holds no records. It cannot know what the leaders still have.
    bool is_caught_up() const override {
        return member_.is_member() && buffered_.empty() && polled_.empty() &&
               !has_acknowledgments();
    }
    bool handles(ConnectionId connection) const override {
        return network_.handles(connection) || member_.coordinator().handles(connection);
    }
    NetworkClient& network_of(ConnectionId connection) override {
        return network_.handles(connection) ? network_ : member_.coordinator().network();
    }

private:
    using PartitionId = std::pair<Uuid, std::int32_t>;
    using Acknowledgments = std::map<PartitionId, std::vector<AcknowledgementBatch>>;

    /// The records of one partition in one response.
    struct Delivery {
        BrokerId broker;
        PartitionId id;
        TopicPartition partition;
        std::vector<FetchedRange> ranges = {};
        std::vector<Offset> offsets = {};  ///< of the records in `ranges`
        std::vector<bool> is_acknowledged = {};
    };
    /// The share session with one broker, which has one request in flight at a time.
    struct Session {
        std::int32_t epoch = share_opening_epoch;
        std::set<PartitionId> partitions;
        Acknowledgments unsent;
        Acknowledgments sent;
        bool is_busy = false;
        bool must_acknowledge = false;  ///< without waiting for the next fetch
        Instant not_before = Instant{INT64_MIN};
    };

    void run();
    void notify();
    bool has_acknowledgments() const;
    void queue(const Delivery& delivery, Offset first, Offset end, AcknowledgeType type);
    void flush();

    // share_requests.cpp
    void send_requests();
    std::map<BrokerId, std::set<PartitionId>> partitions_by_leader();
    void drop(Acknowledgments& acknowledgments, ErrorCode error);
    void send_fetch(BrokerId broker, const Endpoint& to, const std::set<PartitionId>& partitions);
    void send_acknowledge(BrokerId broker, const Endpoint& to);
    template <class Body>
    void send(BrokerId broker, const Endpoint& to, Body body);
    void on_result(BrokerId broker, const Uuid& topic,
                   const ShareAcknowledgeResponse::Partition& result);
    void on_result(BrokerId broker, const Uuid& topic, const ShareFetchResponse::Partition& result);
    bool unpack(const ShareFetchResponse::Partition& result, Delivery& delivery);
    void back_off(Session& session);

    Env& env_;
    ConsumerOptions options_;
    ConsumerCallbacks callbacks_;
    NetworkClient network_;
    ClusterMetadata metadata_;
    ShareMembership member_;
    std::map<BrokerId, Session> sessions_;
    std::deque<Delivery> buffered_;  ///< their locks are already running
    std::vector<Delivery> polled_;
    bool is_polling_ = true;
    BrokerId acquiring_at_ = no_broker;  ///< the latest broker; record_limit takes them in turn
    bool is_acquiring_ = false;
    Instant commit_deadline_;
    std::vector<std::function<void()>> on_committed_;
    std::optional<std::pair<TopicPartition, ErrorCode>> error_;
    std::function<void()> on_closed_;
    bool is_closed_ = false;
    Rounds rounds_;
    Timer wake_timer_;
    Timer close_timer_;
};

}  // namespace brokerscope::core
