package dev.faultline.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ViolationMessageTest {

  /** A suffix names a cause, so failures with different suffixes must not be grouped. */
  @Test
  void aPrefixAndASuffixExtendTheSignatureButDetailsDoNot() {
    ViolationMessage message =
        ViolationMessage.withSignature("misses %s", "has lost %s", "k1")
            .withDetails(" (see n2)")
            .withPrefix("n1 ")
            .withSuffix(" after a wipe");

    assertThat(message.text()).isEqualTo("n1 has lost k1 after a wipe (see n2)");
    assertThat(message.signature()).contains("n1 misses k1 after a wipe");
  }
}
