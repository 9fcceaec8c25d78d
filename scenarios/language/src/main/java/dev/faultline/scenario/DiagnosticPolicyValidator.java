package dev.faultline.scenario;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.simulation.Protocol;
import java.util.List;
import java.util.stream.Stream;

/** Rejects an unknown id in the section {@code diagnostics}, which would never match. */
final class DiagnosticPolicyValidator {
  private DiagnosticPolicyValidator() {}

  static void refuse(DiagnosticPolicy policy, Protocol<?> protocol, Value section) {
    List<String> known =
        Stream.concat(CommonDiagnostics.ALL.stream(), protocol.diagnosticTypes().stream())
            .flatMap(type -> Stream.of(type.id(), DiagnosticPolicy.group(type.id())))
            .distinct()
            .toList();
    refuse("ignore", policy.ignore(), known, section);
    refuse("error", policy.error(), known, section);
  }

  private static void refuse(String key, List<String> ids, List<String> known, Value section) {
    for (int i = 0; i < ids.size(); i++) {
      String id = ids.get(i);
      if (!known.contains(id)) {
        throw section.refusal(
            "%s[%s]: expected the id or group of a diagnostic that this system can get, got '%s'%s"
                .formatted(key, i, id, SpellingSuggester.hint(id, known)));
      }
    }
  }
}
