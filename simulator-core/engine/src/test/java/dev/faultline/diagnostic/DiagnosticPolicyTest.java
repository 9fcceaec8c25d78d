package dev.faultline.diagnostic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.values.Sections;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiagnosticPolicyTest {
  private static Sections sections(List<String> ignore, List<String> error) {
    return Sections.NONE.with(new DiagnosticPolicy(ignore, error));
  }

  @Test
  void droppingTheErrorsKeepsWhatIsIgnored() {
    assertThat(DiagnosticPolicy.withoutErrors(sections(List.of("load"), List.of("faults"))))
        .isEqualTo(sections(List.of("load"), List.of()));
  }

  @Test
  void droppingTheErrorsLeavesNoEmptySection() {
    assertThat(DiagnosticPolicy.withoutErrors(sections(List.of(), List.of("faults"))))
        .isEqualTo(Sections.NONE);
  }
}
