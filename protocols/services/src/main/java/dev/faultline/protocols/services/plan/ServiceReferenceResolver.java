package dev.faultline.protocols.services.plan;

import dev.faultline.protocols.services.config.CallSpec;
import dev.faultline.protocols.services.config.CallStep;
import dev.faultline.protocols.services.config.EndpointRef;
import dev.faultline.protocols.services.config.EndpointSpec;
import dev.faultline.protocols.services.config.IngressSpec;
import dev.faultline.protocols.services.config.Probe;
import dev.faultline.protocols.services.config.ServiceSpec;
import dev.faultline.values.UnknownWordException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Resolves the references in the settings, and reports unknown names with their paths. */
record ServiceReferenceResolver(SortedMap<String, ServiceSpec> services) {

  /** An endpoint that exists. */
  record Endpoint(String service, String name) {
    @Override
    public String toString() {
      return service + "/" + name;
    }
  }

  /** A call or fallback, with its path in the settings. */
  record Reference(String path, Endpoint callee, int times) {}

  ServiceSpec service(String name, String path) {
    ServiceSpec spec = services.get(name);
    if (spec == null) {
      throw new UnknownWordException(path, name, List.copyOf(services.keySet()));
    }
    return spec;
  }

  ServiceSpec service(String name) {
    return service(name, "services");
  }

  Endpoint resolve(EndpointRef reference, String path) {
    SortedMap<String, EndpointSpec> endpoints = service(reference.service(), path).endpoints();
    String name = reference.endpoint().orElse(endpoints.size() == 1 ? endpoints.firstKey() : "");
    if (!endpoints.containsKey(name)) {
      requireOwnEndpoints(reference.service(), name, path, "call " + reference.service());
      throw new UnknownWordException(
          path,
          reference.toString(),
          endpoints.keySet().stream().map(known -> reference.service() + "/" + known).toList());
    }
    return new Endpoint(reference.service(), name);
  }

  /** Without this, the user would be offered the implicit endpoint, which they never wrote. */
  private void requireOwnEndpoints(String service, String wanted, String path, String instead) {
    if (service(service).endpoints().equals(ServiceSpec.DEFAULT.endpoints())) {
      throw new IllegalArgumentException(
          path
              + ": "
              + service
              + " declares no endpoints, got '"
              + wanted
              + "'; "
              + instead
              + ", or declare the endpoint under services."
              + service
              + ".endpoints");
    }
  }

  int indexOf(Endpoint endpoint) {
    return service(endpoint.service()).endpoints().headMap(endpoint.name()).size();
  }

  Endpoint callee(CallSpec call, String path) {
    return resolve(
        call.call()
            .orElseThrow(
                () -> new IllegalArgumentException(path + ": expected a call, such as db/query")),
        path);
  }

  List<Endpoint> endpointsOf(String service) {
    return service(service).endpoints().keySet().stream()
        .map(name -> new Endpoint(service, name))
        .toList();
  }

  EndpointSpec spec(Endpoint endpoint) {
    return Objects.requireNonNull(service(endpoint.service()).endpoints().get(endpoint.name()));
  }

  /** Returns the calls of one step by their paths. */
  static SequencedMap<String, CallSpec> callsOf(Endpoint endpoint, int index, CallStep step) {
    String path =
        "services."
            + endpoint.service()
            + ".endpoints."
            + endpoint.name()
            + ".calls["
            + index
            + "]";
    SequencedMap<String, CallSpec> calls = new LinkedHashMap<>();
    if (step.parallel().isEmpty()) {
      calls.put(path, step.single());
    }
    step.parallel().forEach(call -> calls.put(path + ".parallel[" + calls.size() + "]", call));
    return calls;
  }

  /** Returns the calls and fallbacks of an endpoint, in order. */
  List<Reference> references(Endpoint endpoint) {
    List<Reference> references = new ArrayList<>();
    List<CallStep> steps = spec(endpoint).calls();
    for (int i = 0; i < steps.size(); i++) {
      callsOf(endpoint, i, steps.get(i))
          .forEach((path, call) -> {
            references.add(new Reference(path, callee(call, path), call.times()));
            String ofFallback = path + ".fallback";
            call.fallback()
                .map(fallback ->
                    new Reference(ofFallback, resolve(fallback, ofFallback), call.times()))
                .ifPresent(references::add);
          });
    }
    return references;
  }

  NavigableSet<String> calleesOf(String service) {
    return servicesOf(
        endpointsOf(service).stream()
            .flatMap(endpoint -> references(endpoint).stream())
            .map(Reference::callee));
  }

  static NavigableSet<String> servicesOf(Stream<Endpoint> endpoints) {
    return endpoints.map(Endpoint::service).collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the services that no other service calls. */
  NavigableSet<String> uncalledServices() {
    NavigableSet<String> uncalled = new TreeSet<>(services.keySet());
    for (String caller : services.keySet()) {
      calleesOf(caller).stream().filter(callee -> !callee.equals(caller)).forEach(uncalled::remove);
    }
    return uncalled;
  }

  /** Returns the share of the workload's requests that each endpoint gets. */
  SequencedMap<Endpoint, Double> routes(IngressSpec ingress) {
    SequencedMap<Endpoint, Double> routes = new LinkedHashMap<>();
    ingress
        .routes()
        .forEach((name, share) ->
            routes.merge(
                resolve(EndpointRef.parse(name), "ingress.routes." + name),
                share.value(),
                Double::sum));
    if (routes.isEmpty()) {
      List<Endpoint> entries = defaultEntries();
      entries.forEach(endpoint -> routes.put(endpoint, 1.0 / entries.size()));
    }
    return routes;
  }

  private List<Endpoint> defaultEntries() {
    List<Endpoint> entries = new ArrayList<>();
    for (String service : uncalledServices()) {
      List<Endpoint> all = endpointsOf(service);
      List<Endpoint> internal = internalEndpoints(service);
      List<Endpoint> external = all.stream().filter(each -> !internal.contains(each)).toList();
      entries.addAll(external.isEmpty() ? all : external);
    }
    if (entries.isEmpty()) {
      throw new IllegalArgumentException(
          "ingress.routes: must list the endpoints that clients request, because every service is called by another and none is the default entry point");
    }
    return entries;
  }

  /** Returns the endpoints that a service's probes and {@code onStart} name. */
  List<Endpoint> internalEndpoints(String service) {
    ServiceSpec spec = service(service);
    SequencedMap<String, Optional<String>> named = new LinkedHashMap<>();
    named.put("onStart", spec.process().onStart());
    named.put("startupProbe.endpoint", spec.pod().startupProbe().flatMap(Probe::endpoint));
    named.put("readinessProbe.endpoint", spec.pod().readinessProbe().flatMap(Probe::endpoint));
    named.put("livenessProbe.endpoint", spec.pod().livenessProbe().flatMap(Probe::endpoint));
    List<Endpoint> endpoints = new ArrayList<>();
    named.forEach((setting, name) -> {
      if (name.isPresent() && !spec.endpoints().containsKey(name.get())) {
        String path = "services." + service + "." + setting;
        requireOwnEndpoints(service, name.get(), path, "omit this key");
        throw new UnknownWordException(path, name.get(), List.copyOf(spec.endpoints().keySet()));
      }
      name.ifPresent(known -> endpoints.add(new Endpoint(service, known)));
    });
    return endpoints;
  }
}
