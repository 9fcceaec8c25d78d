package dev.faultline.program.config;

import static dev.faultline.program.config.ConfigValidator.require;

import dev.faultline.program.ClientAdapter;
import dev.faultline.program.FinalCheck;
import dev.faultline.service.Service;
import dev.faultline.service.ServiceResultType;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Checks that the user's {@link ClientAdapter} and {@link FinalCheck} suit the workload's service.
 */
public final class ClientAdapterValidator {

  private final String setting;
  private final Class<?> contract;

  private ClientAdapterValidator(String setting, Class<?> contract) {
    this.setting = setting;
    this.contract = contract;
  }

  /** Throws an {@link IllegalArgumentException} whose message begins with the path of a setting. */
  public static void check(ProcessSpecBuilder specs, Service service) {
    new ClientAdapterValidator("client.main", ClientAdapter.class)
        .check("a workload", specs.config().client().launch().main(), specs, Optional.of(service));
  }

  /** Throws an {@link IllegalArgumentException} whose message begins with the path of a setting. */
  public static void checkFinalCheck(ProcessSpecBuilder specs, Optional<Service> service) {
    specs
        .config()
        .finalCheck()
        .ifPresent(check ->
            new ClientAdapterValidator("finalCheck.main", FinalCheck.class)
                .check("a final check", check.main(), specs, service));
  }

  private void check(
      String user, Optional<String> main, ProcessSpecBuilder specs, Optional<Service> service) {
    require(
        main.isPresent(), setting, user + " needs a class that implements " + contract.getName());
    String name = main.orElseThrow();
    String internalName = contract.getName().replace('.', '/');

    List<ClassNode> hierarchy =
        new ClassFileReader(specs.classPath(specs.config().launchOfClients()))
            .hierarchy(setting, name);
    require(
        hierarchy.stream().anyMatch(type -> type.interfaces.contains(internalName)),
        setting,
        name + " does not implement " + contract.getName());
    ClassNode adapter = hierarchy.getFirst();
    require(
        Modifier.isPublic(adapter.access) && !Modifier.isAbstract(adapter.access),
        setting,
        name + " must be public and not abstract");
    require(
        adapter.methods.stream().anyMatch(ClientAdapterValidator::isConstructor),
        setting,
        name + " needs a public constructor that takes the servers as a List<String>");
    // Only type arguments that are plain classes are checked.
    Pattern typeArguments = Pattern.compile("L" + internalName + "<L([^;<]+);L([^;<]+);>");
    hierarchy.stream()
        .flatMap(type -> Stream.ofNullable(type.signature))
        .flatMap(signature -> typeArguments.matcher(signature).results())
        .forEach(types ->
            service.ifPresent(used ->
                checkTypes(
                    name,
                    types.group(1).replace('/', '.'),
                    types.group(2).replace('/', '.'),
                    used)));
  }

  private static boolean isConstructor(MethodNode method) {
    return method.name.equals("<init>")
        && method.desc.equals("(Ljava/util/List;)V")
        && Modifier.isPublic(method.access);
  }

  private void checkTypes(String adapter, String operation, String result, Service service) {
    require(
        service.kinds().stream().anyMatch(kind -> isSubtype(kind.type(), operation)),
        setting,
        adapter
            + " takes "
            + operation
            + ", which is not an operation of the service "
            + service.name()
            + "; check workload.service");
    ServiceResultType.of(service)
        .ifPresent(expected ->
            require(
                isSubtype(expected, result) || mayInclude(expected, result),
                setting,
                adapter
                    + (contract == ClientAdapter.class
                        ? " returns "
                        : " takes results of the type ")
                    + result
                    + ", but the service "
                    + service.name()
                    + " expects "
                    + expected.getName()));
  }

  private static boolean isSubtype(Class<?> type, String name) {
    return name.equals(Object.class.getName())
        || name.equals(Record.class.getName())
        || name.equals(type.getName())
        || Stream.of(type.getInterfaces()).anyMatch(parent -> isSubtype(parent, name));
  }

  /** Returns whether a type can have a subtype of this name. */
  private static boolean mayInclude(Class<?> type, String name) {
    return type.getName().equals(name)
        || (type.isSealed()
            ? Stream.of(type.getPermittedSubclasses()).anyMatch(member -> mayInclude(member, name))
            : !Modifier.isFinal(type.getModifiers()));
  }
}
