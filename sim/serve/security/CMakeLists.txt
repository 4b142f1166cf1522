brokerscope_library(sim/serve/security
    SOURCES admission.cpp base64.cpp certificates.cpp credentials.cpp sasl_exchange.cpp tls_folder.cpp
    DEPENDS sim/judge/trace core/protocol core/base sim/platform
    LIBRARIES fmt::fmt ssl crypto)
