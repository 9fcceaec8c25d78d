package dev.faultline.scenario.file;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.DiagnosticTypes;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.values.Lazy;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Rejects an unknown id in the section {@code diagnostics}, which would never match. */
final class DiagnosticPolicyValidator {
  private DiagnosticPolicyValidator() {}

  /**
   * The ids of other protocols are accepted, so that a comparison or a sweep can switch to them.
   */
  static void refuse(DiagnosticPolicy policy, Protocols protocols, String protocol, Value section) {
    List<String> own =
        names(
            Stream.concat(
                DiagnosticTypes.declaredIn(CommonDiagnostics.class).stream(),
                typesOf(protocol, protocols)));
    Supplier<List<String>> others =
        new Lazy<>(
            () -> names(protocols.names().stream().flatMap(name -> typesOf(name, protocols))));
    for (String key : List.of("ignore", "error")) {
      List<String> ids = key.equals("ignore") ? policy.ignore() : policy.error();
      for (int i = 0; i < ids.size(); i++) {
        String id = ids.get(i);
        if (!own.contains(id) && !others.get().contains(id)) {
          throw section.refusal(
              key
                  + "["
                  + i
                  + "]: expected the id or group of a diagnostic, got '"
                  + id
                  + "'"
                  + SpellingSuggester.hint(id, own));
        }
      }
    }
  }

  private static Stream<DiagnosticType> typesOf(String protocol, Protocols protocols) {
    return protocols.guarded(protocol).diagnosticTypes().stream();
  }

  private static List<String> names(Stream<DiagnosticType> types) {
    return types
        .flatMap(type -> Stream.of(type.id(), DiagnosticPolicy.group(type.id())))
        .distinct()
        .toList();
  }
}
