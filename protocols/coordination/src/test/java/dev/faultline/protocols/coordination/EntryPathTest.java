package dev.faultline.protocols.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EntryPathTest {
  @ParameterizedTest
  @CsvSource({
    "config, did you mean '/config'",
    "/a//b, did you mean '/a/b'",
    "/a/, did you mean '/a'",
    "'', did you mean '/'",
    "/a/../b, must not contain . or ..",
    "/a\tb, control"
  })
  void whatNoEntryCanHaveIsRefused(String text, String why) {
    assertThatThrownBy(() -> EntryPath.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(why);
  }

  @Test
  void aPathHasALimit() {
    assertThat(EntryPath.parse("/a".repeat(500)).name()).isEqualTo("a");
    assertThatThrownBy(() -> EntryPath.parse("/a".repeat(501)))
        .hasMessageContaining("at most 1000");
  }

  @Test
  void anyNamesAreDifferentChildren() {
    List<EntryPath> children =
        Stream.of("a/b", "a%2Fb", "", "%", "größe").map(EntryPath.RECIPES::child).toList();

    assertThat(children)
        .doesNotHaveDuplicates()
        .map(EntryPath::parent)
        .containsOnly(EntryPath.RECIPES);
    assertThat(children).allMatch(child -> child.isBelow(EntryPath.RECIPES));
    assertThat(EntryPath.parse("/recipes2/a").isBelow(EntryPath.RECIPES)).isFalse();
  }
}
