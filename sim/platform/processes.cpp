#include "sim/platform/processes.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

namespace brokerscope::sim::platform {

bool can_find_socket_owners() {
    using boost::asio::ip::tcp;
    boost::asio::io_context io;
    try {
        const tcp::acceptor server(io, {boost::asio::ip::address_v4::loopback(), 0});
        tcp::socket client(io);
        client.connect(server.local_endpoint());
        return socket_owner(client.local_endpoint().port(), server.local_endpoint().port(), {}) ==
               this_process();
    } catch (const boost::system::system_error&) {
        return false;
    }
}

}  // namespace brokerscope::sim::platform
