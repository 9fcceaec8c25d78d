package dev.faultline.maelstrom.workload.txn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ElleModelsTest {
  @ParameterizedTest
  @CsvSource({
    "read-committed, read-committed",
    "PL-1, read-uncommitted",
    "PL-2, read-committed",
    "PL-CS, cursor-stability",
    "PL-2+, consistent-view",
    "PL-2.99, repeatable-read",
    "PL-SI, snapshot-isolation",
    "PL-3, serializable",
    "PL-SS, strict-serializable",
    "strong-session-PL-1, strong-session-read-uncommitted",
    "strong-session-PL-2, strong-session-read-committed",
    "strong-PL-1, strong-read-uncommitted",
    "strong-PL-2, strong-read-committed",
    "conflict-serializable, serializable",
    "strong-serializable, strict-serializable"
  })
  void acceptsEllesNames(String name, String key) {
    assertThat(ElleModels.named(name).key()).isEqualTo(key);
  }

  @ParameterizedTest
  @ValueSource(strings = {"parallel-snapshot-isolation", "update-serializable", "causal", ""})
  void refusesAModelThatWouldBeWeakened(String name) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ElleModels.named(name))
        .withMessageContaining("expected one of read-uncommitted, read-committed, ")
        .withMessageNotContaining("did you mean");
  }

  @Test
  void correctsATypo() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ElleModels.named("read-commited"))
        .withMessageEndingWith("did you mean 'read-committed'?");
  }
}
