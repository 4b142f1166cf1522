#include "sim/serve/page_server.h"

#include "sim/serve/broker_port.h"

#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http.hpp>

namespace brokerscope::sim {

namespace {

namespace http = boost::beast::http;
using Pages = std::map<std::string, std::string>;

/// Browsers insist on the types of these.
const char* media_type(std::string_view name) {
    if (name.ends_with(".html")) return "text/html; charset=utf-8";
    if (name.ends_with(".js")) return "text/javascript";
    if (name.ends_with(".css")) return "text/css";
    if (name.ends_with(".txt")) return "text/plain; charset=utf-8";
    return name.ends_with(".svg") ? "image/svg+xml" : "application/octet-stream";
}

struct PageExchange {
    explicit PageExchange(boost::asio::ip::tcp::socket accepted) : socket(std::move(accepted)) {}
    boost::asio::ip::tcp::socket socket;
    boost::beast::flat_buffer buffer;
    http::request_parser<http::empty_body> request;
    http::response<http::string_body> response;
};

void respond(const Pages& files, boost::asio::ip::tcp::socket socket) {
    const auto exchange = std::make_shared<PageExchange>(std::move(socket));
    // A browser sends the cookies of every application on localhost, whatever its port.
    exchange->request.header_limit(256 << 10);
    http::async_read(
        exchange->socket, exchange->buffer, exchange->request,
        [&files, exchange](const boost::system::error_code& error, std::size_t) {
            if (error) return;
            const std::string target(exchange->request.get().target());
            const std::string name = target.substr(1, target.find('?') - 1);
            const auto file = files.find(name.empty() ? "index.html" : name);
            auto& response = exchange->response;
            response.result(file == files.end() ? http::status::not_found : http::status::ok);
            if (file != files.end()) {
                response.set(http::field::content_type, media_type(file->first));
                response.body() = file->second;
            }
            response.keep_alive(false);
            response.prepare_payload();
            if (exchange->request.get().method() == http::verb::head) response.body().clear();
            http::async_write(exchange->socket, response,
                              [exchange](const boost::system::error_code&, std::size_t) {});
        });
}

}  // namespace

std::expected<void, std::string> serve_pages(const Pages& files, std::uint16_t port,
                                             const std::function<void(std::uint16_t)>& on_ready,
                                             const std::function<bool()>& go_on) {
    boost::asio::io_context io;
    Notes ignored;
    BrokerPort listener(io, ignored, std::bind_front(respond, std::cref(files)));
    const auto loopback = boost::asio::ip::address_v4::loopback();
    if (listener.listen({loopback, port}))
        if (const auto error = listener.listen({loopback, 0}))
            return std::unexpected("cannot listen: " + error.message());
    on_ready(listener.number());
    while (go_on()) io.run_for(std::chrono::milliseconds(100));
    return {};
}

}  // namespace brokerscope::sim
