package dev.faultline.family.services.importer;

import dev.faultline.family.services.importer.accounting.Disposition;
import dev.faultline.family.services.importer.accounting.InputLedger;
import dev.faultline.family.services.importer.accounting.Omission;
import dev.faultline.protocols.services.config.ServicesConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Joins workloads with the Services, autoscalers and disruption budgets that refer to them. */
final class KubernetesWorkloadImporter {

  private static final String CLAIM = "PersistentVolumeClaim";

  private final ManifestObjects objects;
  private final ServiceNameAllocator names;
  private final Map<KubernetesManifest, ImportedServiceDraft> workloads = new LinkedHashMap<>();

  KubernetesWorkloadImporter(ManifestObjects objects, ServiceNameAllocator names) {
    this.objects = objects;
    this.names = names;
  }

  /** The services of the workloads, and the routing between them. */
  record Workloads(List<ImportedServiceDraft> services, TrafficRouter router) {}

  /**
   * Returns a service for each workload, with the addresses in its configuration.
   *
   * @param guessesCalls whether the calls are taken from the manifests, for want of traces
   */
  Workloads read(InputLedger ledger, boolean guessesCalls) {
    for (KubernetesManifest workload : withReferencedTemplates(objects.workloads())) {
      if (workload.name().isEmpty() || workloads.size() == ServicesConfig.MAX_SERVICES) {
        throw workload
            .root()
            .invalid(
                workload.name().isEmpty()
                    ? "metadata.name: expected a name"
                    : "expected at most " + ServicesConfig.MAX_SERVICES + " workloads");
      }
      workloads.put(
          workload,
          new ImportedServiceDraft(names.claim(workload.name()), workload.root().place()));
    }
    workloads.forEach(this::translate);
    TrafficRouter router =
        new TrafficRouter(objects, new ServiceDirectory(objects, workloads), names);
    ServiceAddressFinder addresses = new ServiceAddressFinder(objects, router, ledger);
    workloads.forEach((workload, service) -> {
      Set<String> notes = addresses.findAddresses(workload, service);
      if (guessesCalls) {
        notes.forEach(service::ignored);
      }
      Stream.of(workload.spec(), workload.template())
          .flatMap(field -> field.ignored().stream())
          .distinct()
          .map(path -> path.replace("spec.template.spec.", ""))
          .forEach(service::ignored);
    });
    List<ImportedServiceDraft> services = new ArrayList<>(workloads.values());
    TelemetryFilter.apply(services);
    return new Workloads(services, router);
  }

  /** A Rollout with {@code workloadRef} runs the pods of a Deployment in place of that one. */
  private List<KubernetesManifest> withReferencedTemplates(List<KubernetesManifest> given) {
    List<KubernetesManifest> all = new ArrayList<>(given);
    given.forEach(objects::use);
    for (KubernetesManifest rollout : objects.ofKind("Rollout")) {
      ManifestField reference = rollout.spec().get("workloadRef");
      if (reference.isPresent()) {
        reference.use();
        String name = reference.get("name").text();
        KubernetesManifest deployment =
            objects.ofKind("Deployment").stream()
                .filter(each -> each.name().equals(name) && each.isIn(rollout.namespace()))
                .findFirst()
                .orElseThrow(() ->
                    reference.invalid("expected the Deployment " + name + " among the manifests"));
        all.set(all.indexOf(rollout), rollout.withTemplateOf(deployment));
        all.remove(deployment);
      }
    }
    return all;
  }

  private void translate(KubernetesManifest workload, ImportedServiceDraft service) {
    service.replicas = workload.spec().get("replicas").integer().orElse(1);
    service.labels.putAll(workload.podLabels());
    new PodTemplateTranslator(workload, service).translate();
    new PlacementRuleTranslator(workload, service, workloads).translate();
    ReplicaSettingsTranslator replicas = new ReplicaSettingsTranslator(workload, service);
    replicas.strategy();
    autoscaler(replicas);
    budget(workload, replicas, service);
    volumeClaims(workload, service);
    MeshMembership.decide(workload, service, objects);
    service.maxReplicas = Math.max(service.maxReplicas, service.replicas);
    service.settings.prepend(
        new MappingBuilder()
            .commentLine(
                (service.name.equals(workload.name()) ? "from " : "renamed from ") + workload)
            .put("replicas", service.replicas));
  }

  /** Names each claim as its object is named, so that the scenario lists it once. */
  private void volumeClaims(KubernetesManifest workload, ImportedServiceDraft service) {
    for (ManifestField volume : workload.pod().get("volumes").items()) {
      ManifestField claim = volume.get("persistentVolumeClaim");
      if (claim.isPresent()) {
        claim.use();
        String name = claim.get("claimName").freeText();
        String item =
            objects.ofKind(CLAIM).stream()
                .filter(object -> object.name().equals(name) && object.isIn(workload.namespace()))
                .findFirst()
                .map(KubernetesManifest::toString)
                .orElse(CLAIM + " " + name);
        service.omissions.add(
            new Omission(
                item,
                "with ReadWriteOnce, a real pod of "
                    + service.name
                    + " cannot start while one on another host has the volume"));
      }
    }
  }

  private void autoscaler(ReplicaSettingsTranslator replicas) {
    List<KubernetesManifest> autoscalers =
        objects.ofKind("HorizontalPodAutoscaler").stream().filter(replicas::isScaledBy).toList();
    for (KubernetesManifest autoscaler : autoscalers) {
      Optional<Disposition> reason =
          autoscaler.equals(autoscalers.getFirst())
              ? replicas.autoscaler(autoscaler)
              : Optional.of(
                  new Disposition.LeftOut(autoscalers.getFirst() + " scales the same workload"));
      reason.ifPresentOrElse(
          given -> objects.explain(autoscaler, given), () -> objects.use(autoscaler));
    }
  }

  private void budget(
      KubernetesManifest workload,
      ReplicaSettingsTranslator replicas,
      ImportedServiceDraft service) {
    List<KubernetesManifest> budgets =
        objects.ofKind("PodDisruptionBudget").stream()
            .filter(budget ->
                budget.isIn(workload.namespace())
                    && workload.isSelectedBy(budget.spec().get("selector")))
            .toList();
    for (KubernetesManifest budget : budgets) {
      if (!budget.equals(budgets.getFirst())) {
        objects.explain(budget, budgets.getFirst() + " selects the same pods");
      } else if (!replicas.budget(budget)) {
        objects.explain(budget, "it has neither minAvailable nor maxUnavailable");
      } else if (!objects.use(budget)) {
        service.guess(budget + " covers several workloads; here each has its own");
      }
    }
  }
}
