// The codecs that are compiled for speed (kafka_apis.h).

#include "core/protocol/message_codec.h"
#include "core/protocol/messages.h"

namespace brokerscope::core {

#define BROKERSCOPE_CODEC_hot(name) BROKERSCOPE_INSTANTIATE(name)
#define BROKERSCOPE_CODEC_cold(name)
BROKERSCOPE_KAFKA_APIS(BROKERSCOPE_CODEC, BROKERSCOPE_NO_CODEC)
#undef BROKERSCOPE_CODEC_hot
#undef BROKERSCOPE_CODEC_cold

}  // namespace brokerscope::core
