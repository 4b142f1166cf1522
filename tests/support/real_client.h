#pragma once
// A program on a real socket that speaks Kafka's protocol by hand.

#include "core/base/bytes.h"
#include "core/env/network.h"
#include "core/protocol/partitions/produce.h"
#include "core/record/builder.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>

#include <array>
#include <optional>
#include <string>

namespace brokerscope::test {

template <class Request>
core::SharedBytes frame(std::int16_t version, std::int32_t correlation_id, const Request& body) {
    return core::SharedBytes(
        core::encode_request(core::RequestHeader{.api_key = Request::api,
                                                 .api_version = version,
                                                 .correlation_id = correlation_id,
                                                 .client_id = "my-app"},
                             body));
}

/// `sequence`: an idempotent producer's; without one there is none.
inline core::ProduceRequest order(const std::string& text,
                                  std::optional<std::int32_t> sequence = {},
                                  core::ProducerId producer = core::ProducerId{0},
                                  core::ProducerEpoch epoch = core::ProducerEpoch{0}) {
    core::BatchBuilder batch(core::BatchOptions{});
    if (sequence) batch.set_producer(producer, epoch, core::Sequence{*sequence});
    batch.append({.timestamp = core::WallTime{1}, .key = {}, .value = core::as_bytes(text)});
    return {.acks = -1,
            .timeout_ms = 1000,
            .topic_data = {
                {.name = "orders",
                 .partition_data = {{.index = 0, .records = core::SharedBytes(batch.finish())}}}}};
}

/// Talks to a server as any program would.
class RealClient {
public:
    explicit RealClient(const core::Endpoint& to) : socket_(io_) {
        socket_.connect(boost::asio::ip::tcp::endpoint(boost::asio::ip::make_address(to.host),
                                                       static_cast<std::uint16_t>(to.port)));
    }
    void write(core::BytesView bytes) {
        boost::asio::write(socket_, boost::asio::buffer(bytes.data(), bytes.size()));
    }
    void ask(const core::SharedBytes& request) {
        std::array<std::byte, 4> length;
        core::store_big_endian(length.data(), static_cast<std::int32_t>(request.size()));
        write(length);
        write(request.view());
    }
    core::SharedBytes answer() {
        std::array<std::byte, 4> length;
        boost::asio::read(socket_, boost::asio::buffer(length));
        core::Bytes bytes(
            static_cast<std::size_t>(core::load_big_endian<std::int32_t>(length.data())));
        boost::asio::read(socket_, boost::asio::buffer(bytes));
        return core::SharedBytes(std::move(bytes));
    }
    /// The server has closed.
    bool is_cut_off() {
        std::byte one;
        boost::system::error_code error;
        boost::asio::read(socket_, boost::asio::buffer(&one, 1), error);
        return error.failed();
    }

private:
    boost::asio::io_context io_;
    boost::asio::ip::tcp::socket socket_;
};

}  // namespace brokerscope::test
