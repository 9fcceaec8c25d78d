package dev.faultline.protocols.blocks.system;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.DiagnosticTypes;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.BlockStoreSafetyRules;
import dev.faultline.protocols.blocks.PreloadedFile;
import dev.faultline.protocols.blocks.config.BlockStoreConfig;
import dev.faultline.protocols.blocks.config.BlockStoreServerRoles;
import dev.faultline.protocols.blocks.files.FileService;
import dev.faultline.protocols.blocks.flawed.BlockFlaws;
import dev.faultline.protocols.blocks.metrics.BlockStoreDiagnostics;
import dev.faultline.protocols.blocks.placement.PlacementPolicyKind;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The protocol {@code block-store}. */
@BuiltInProtocol(BlockStoreProtocol.NAME)
public final class BlockStoreProtocol extends DeclaredProtocol<BlockStoreConfig>
    implements Protocol<BlockStoreConfig>, ModelScope.Provider {
  static final String NAME = "block-store";

  public BlockStoreProtocol() {
    super(
        BlockFlaws.addTo(
            ProtocolSpec.named(
                    NAME,
                    "Files as replicated blocks on data nodes, with a name node that places and repairs them (after GFS, Ghemawat and others, 2003, and HDFS).")
                .services(FileService.NAME)
                .tiers(
                    BlockStoreServerRoles.DATA_NODES,
                    BlockStoreServerRoles.NAME_NODES,
                    BlockStoreServerRoles.JOURNAL_NODES)
                .tierAlias("chunkservers", BlockStoreServerRoles.DATA_NODES)));
  }

  @Override
  public ModelScope scope() {
    return new ModelScope(
        "HDFS 3.3",
        List.of(
            "placement, write pipelines and leases",
            "detection and repair of lost and corrupt replicas",
            "bandwidth of disks and links",
            "failover, the journal and safe mode"),
        List.of(
            "name node load and start-up time",
            "disk capacity",
            "erasure coding",
            "several disks in a node",
            "decommissioning",
            "the balancer",
            "hflush",
            "TCP congestion",
            "placement by load"));
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return DiagnosticTypes.declaredIn(BlockStoreDiagnostics.class);
  }

  @Override
  public BlockStoreConfig defaults() {
    return BlockStoreConfig.DEFAULT;
  }

  @Override
  public boolean multiplexes() {
    return true;
  }

  @Override
  public void check(BlockStoreConfig config) {
    config.check();
  }

  @Override
  public void checkUpgrade(BlockStoreConfig config, BlockStoreConfig upgraded) {
    if (!config.equals(upgraded)) {
      throw new IllegalArgumentException(
          "an upgrade cannot change the settings of a block store: its checks assume the same ones on all nodes");
    }
  }

  @Override
  public List<InactiveSetting> inactiveSettings(BlockStoreConfig config, RunSettings run) {
    boolean appends = performs(run, "append");
    return Stream.of(
            config.storage().inactiveSettings(),
            InactiveSetting.unless(
                config.storage().placement() == PlacementPolicyKind.COPYSETS,
                "placement: copysets",
                "A16"),
            InactiveSetting.unless(appends, "append in workload.mix", "appendSize", "J03"),
            InactiveSetting.unless(
                performs(run, "write") || (appends && config.appendSize().isEmpty()),
                "write in workload.mix",
                "fileSize"))
        .flatMap(settings -> settings)
        .toList();
  }

  static boolean performs(RunSettings run, String kind) {
    return run.performs(new FileService(), kind);
  }

  @Override
  public Deployment<?> deploy(BlockStoreConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return deploy(
        config, nodes, this.<BlockStoreSafetyRules>rules(flaw, BlockStoreSafetyRules::new));
  }

  static BlockStoreDeployment deploy(
      BlockStoreConfig config, List<NodeId> nodes, BlockStoreSafetyRules rules) {
    List<NodeId> dataNodes = BlockStoreServerRoles.DATA_NODES.among(nodes);
    config.checkDataNodes(dataNodes.size());
    config
        .failTogether()
        .ifPresent(failing ->
            Require.between("failTogether", failing.of(dataNodes.size()), 1, dataNodes.size()));

    return BlockStoreDeployment.of(
        new BlockStoreClusterSetup(
            config.storage(),
            rules,
            dataNodes,
            BlockStoreServerRoles.NAME_NODES.among(nodes),
            BlockStoreServerRoles.JOURNAL_NODES.among(nodes),
            preloadedFiles(config)),
        config);
  }

  static List<PreloadedFile> preloadedFiles(BlockStoreConfig config) {
    long preloadedBytes = config.preloadedBlocks() * config.storage().hdfs().blockSize().bytes();
    return preloadedBytes == 0
        ? List.of()
        : List.of(new PreloadedFile(BlockStoreConfig.PRELOADED_PATH, preloadedBytes));
  }
}
