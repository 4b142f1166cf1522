#include "sim/serve/tls_stream.h"

#include "sim/serve/security/certificates.h"

#include <boost/asio/ssl.hpp>
#include <boost/asio/write.hpp>

#include <array>

namespace brokerscope::sim {

namespace asio = boost::asio;
using boost::system::error_code;

namespace {

/// Asio's context takes over a reference.
SSL_CTX* referenced(SSL_CTX* context) {
    SSL_CTX_up_ref(context);
    return context;
}

void verify_clients(SSL* connection, security::ClientAuth auth) {
    using security::ClientAuth;
    const int required = auth == ClientAuth::required ? SSL_VERIFY_FAIL_IF_NO_PEER_CERT : 0;
    SSL_set_verify(connection,
                   auth == ClientAuth::none ? SSL_VERIFY_NONE : SSL_VERIFY_PEER | required,
                   nullptr);
    // A resumed session is not verified again, so it must not come from a port that asks for less.
    const auto session = static_cast<unsigned char>(auth);
    SSL_set_session_id_context(connection, &session, 1);
}

}  // namespace

struct TlsStream::Impl {
    Impl(asio::ip::tcp::socket& socket, const security::Security& security,
         const security::PortRules& rules)
        : context(referenced(security.tls.get())),
          stream(socket, context),
          protocol(rules.protocol()) {
        if (rules.client_auth) verify_clients(stream.native_handle(), *rules.client_auth);
    }
    asio::ssl::context context;
    asio::ssl::stream<asio::ip::tcp::socket&> stream;
    std::string protocol;
    std::array<std::byte, 64 << 10> buffer{};
    bool is_writing = false;
};

TlsStream::TlsStream(asio::ip::tcp::socket& socket, const security::Security& security,
                     const security::PortRules& rules)
    : impl_(std::make_unique<Impl>(socket, security, rules)) {}
TlsStream::~TlsStream() = default;

void TlsStream::handshake(std::function<void(bool, const std::string&)> done) {
    const auto on_handshake = [done](const error_code& error) {
        done(!error,
             "its TLS handshake failed (" + error.message() +
                 "); it must trust ca.pem, and any client certificate must be signed by it");
    };
    impl_->stream.next_layer().async_receive(
        asio::buffer(impl_->buffer, 1), asio::socket_base::message_peek,
        [this, on_handshake, done = std::move(done)](const error_code& error, std::size_t) {
            if (error) return done(false, "");
            if (impl_->buffer.front() != std::byte{SSL3_RT_HANDSHAKE})
                return done(false, "it does not use TLS; set security.protocol=" + impl_->protocol);
            impl_->stream.async_handshake(asio::ssl::stream_base::server, on_handshake);
        });
}

void TlsStream::read(Done done) {
    impl_->stream.async_read_some(asio::buffer(impl_->buffer), [this, done = std::move(done)](
                                                                   const error_code& error,
                                                                   std::size_t size) {
        // A read returns one TLS record, and some clients write many small ones. The socket does
        // not block, and an error comes again at the next read. Reading may write, as in a key
        // update.
        for (error_code stop = error; !stop && !impl_->is_writing && size < impl_->buffer.size();)
            size += impl_->stream.read_some(asio::buffer(impl_->buffer) + size, stop);
        done(error, size);
    });
}

core::BytesView TlsStream::buffer() const { return impl_->buffer; }

void TlsStream::write(const std::vector<asio::const_buffer>& buffers, Done done) {
    impl_->is_writing = true;
    asio::async_write(impl_->stream, buffers,
                      [this, done = std::move(done)](const error_code& error, std::size_t size) {
                          impl_->is_writing = false;
                          done(error, size);
                      });
}

std::string TlsStream::subject() const {
    const X509* certificate = SSL_get0_peer_certificate(impl_->stream.native_handle());
    return certificate != nullptr ? security::subject_of(certificate) : "";
}

}  // namespace brokerscope::sim
