package dev.faultline.family.services.importer;

import java.util.List;

/** Warns about amounts that Kubernetes accepts but that probably have the wrong unit. */
final class QuantityUnitWarnings {

  static final int SUSPICIOUS_CORES = 50;

  private QuantityUnitWarnings() {}

  static void warn(ManifestField container, ImportedServiceDraft service) {
    for (String bound : List.of("requests", "limits")) {
      ManifestField amounts = container.get("resources", bound);
      String of = " of container " + container.get("name").text() + " means ";
      String cpu = amounts.get("cpu").freeText();
      if (cpu.matches("[0-9]{1,4}") && Integer.parseInt(cpu) >= SUSPICIOUS_CORES) {
        service.warning(
            ImportDiagnostics.SUSPICIOUS_INPUT,
            amounts.get("cpu").place(),
            bound + ".cpu: " + cpu + of + cpu + " cores; did you mean " + cpu + "m?");
      }
      // Longer numbers are no slips: the API server writes 1.2Gi as 1288490188800m.
      String memory = amounts.get("memory").freeText();
      if (memory.matches("[1-9][0-9]{0,5}m?")) {
        String number = memory.replace("m", "");
        String unit = memory.endsWith("m") ? " thousandths of a byte" : " bytes";
        service.warning(
            ImportDiagnostics.SUSPICIOUS_INPUT,
            amounts.get("memory").place(),
            bound + ".memory: " + memory + of + number + unit + "; did you mean " + number + "Mi?");
      }
    }
  }
}
