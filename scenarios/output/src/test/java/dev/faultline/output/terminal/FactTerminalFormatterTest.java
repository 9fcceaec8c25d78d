package dev.faultline.output.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.trace.Fact;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FactTerminalFormatterTest {
  private record Found(long place, Optional<String> value) implements Fact {}

  private record Named(Optional<String> value) implements Fact {
    @Override
    public String toString() {
      return "my own words, value=Optional";
    }
  }

  @Test
  @DisplayName("what may be empty is shown bare, or left out")
  void optional() {
    assertThat(FactTerminalFormatter.of(new Found(1, Optional.of("v"))))
        .isEqualTo("Found[place=1, value=v]");
    assertThat(FactTerminalFormatter.of(new Found(1, Optional.empty())))
        .isEqualTo("Found[place=1]");
  }

  @Test
  @DisplayName("a fact with words of its own keeps them")
  void ownWords() {
    assertThat(FactTerminalFormatter.of(new Named(Optional.of("v"))))
        .isEqualTo("my own words, value=Optional");
  }
}
