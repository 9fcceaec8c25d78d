package dev.faultline.protocols.coap.system;

import dev.faultline.protocols.coap.CoapConfig;
import dev.faultline.protocols.coap.CoapRules;
import dev.faultline.simulation.Flaw;
import java.util.function.Function;

/** The injectable bugs of the protocol {@code coap}. */
enum CoapFlaw {
  U01(
      "A server keeps a message ID for ACK_TIMEOUT instead of EXCHANGE_LIFETIME.",
      "RFC 7252, section 4.5, has the rule") {
    @Override
    CoapRules rules(CoapConfig config) {
      return new CoapRules(config) {
        @Override
        protected long cacheLifetimeNanos() {
          return config.ackTimeout().toNanos();
        }
      };
    }
  },

  U02(
      "A client's message IDs wrap around without waiting for EXCHANGE_LIFETIME.",
      "RFC 7252, section 4.4, has the rule") {
    @Override
    CoapRules rules(CoapConfig config) {
      return new CoapRules(config) {
        @Override
        protected long messageIdLifetimeNanos() {
          return 0;
        }
      };
    }
  };

  private final String about;
  private final String source;

  CoapFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  abstract CoapRules rules(CoapConfig config);

  Function<CoapConfig, CoapRules> factory() {
    return this::rules;
  }

  Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
