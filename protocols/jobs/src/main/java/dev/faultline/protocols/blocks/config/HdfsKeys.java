package dev.faultline.protocols.blocks.config;

/** The keys of HDFS, separated by white space. */
final class HdfsKeys {
  /** From hdfs-default.xml of Hadoop 3.1.1, and the client's keys of 3.5.0. */
  static final String ALL =
      """
      dfs.balancer.address dfs.balancer.block-move.timeout dfs.balancer.dispatcherThreads
      dfs.balancer.getBlocks.min-block-size dfs.balancer.getBlocks.size
      dfs.balancer.kerberos.principal dfs.balancer.keytab.enabled dfs.balancer.keytab.file
      dfs.balancer.max-iteration-time dfs.balancer.max-no-move-interval
      dfs.balancer.max-size-to-move dfs.balancer.movedWinWidth dfs.balancer.moverThreads
      dfs.block.access.key.update.interval dfs.block.access.token.enable
      dfs.block.access.token.lifetime dfs.block.access.token.protobuf.enable
      dfs.block.invalidate.limit dfs.block.local-path-access.user
      dfs.block.misreplication.processing.limit dfs.block.placement.ec.classname
      dfs.block.replicator.classname dfs.block.scanner.volume.bytes.per.second
      dfs.blockreport.incremental.intervalMsec dfs.blockreport.initialDelay
      dfs.blockreport.intervalMsec dfs.blockreport.split.threshold dfs.blocksize
      dfs.bytes-per-checksum dfs.cachereport.intervalMsec dfs.checksum.combine.mode
      dfs.checksum.ec.socket-timeout dfs.checksum.type dfs.client-write-packet-size
      dfs.client.block.reader.remote.buffer.size
      dfs.client.block.write.locateFollowingBlock.initial.delay.ms
      dfs.client.block.write.locateFollowingBlock.max.delay.ms
      dfs.client.block.write.locateFollowingBlock.retries
      dfs.client.block.write.replace-datanode-on-failure.best-effort
      dfs.client.block.write.replace-datanode-on-failure.enable
      dfs.client.block.write.replace-datanode-on-failure.min-replication
      dfs.client.block.write.replace-datanode-on-failure.policy dfs.client.block.write.retries
      dfs.client.cache.drop.behind.reads dfs.client.cache.drop.behind.writes
      dfs.client.cache.readahead dfs.client.cached.conn.retry dfs.client.congestion.backoff.max.time
      dfs.client.congestion.backoff.mean.time dfs.client.context dfs.client.datanode-restart.timeout
      dfs.client.deadnode.detection.enabled dfs.client.deadnode.detection.idle.sleep.ms
      dfs.client.deadnode.detection.probe.connection.timeout.ms
      dfs.client.deadnode.detection.probe.deadnode.interval.ms
      dfs.client.deadnode.detection.probe.deadnode.threads
      dfs.client.deadnode.detection.probe.suspectnode.interval.ms
      dfs.client.deadnode.detection.probe.suspectnode.threads
      dfs.client.deadnode.detection.rpc.threads dfs.client.domain.socket.data.traffic
      dfs.client.ec.write.failed.blocks.tolerated dfs.client.failover.*
      dfs.client.fsck.connect.timeout dfs.client.fsck.read.timeout
      dfs.client.hedged.read.threadpool.size dfs.client.hedged.read.threshold.millis
      dfs.client.https.keystore.resource dfs.client.https.need-auth
      dfs.client.key.provider.cache.expiry dfs.client.local.interfaces
      dfs.client.mark.slownode.as.badnode.threshold dfs.client.max.block.acquire.failures
      dfs.client.mmap.cache.size dfs.client.mmap.cache.timeout.ms dfs.client.mmap.enabled
      dfs.client.mmap.retry.timeout.ms dfs.client.output.stream.uniq.default.key
      dfs.client.pipeline.recovery.max-retries dfs.client.rbf.observer.read.enable
      dfs.client.read.prefetch.size dfs.client.read.short.circuit.replica.stale.threshold.ms
      dfs.client.read.shortcircuit dfs.client.read.shortcircuit.buffer.size
      dfs.client.read.shortcircuit.metrics.sampling.percentage
      dfs.client.read.shortcircuit.skip.checksum
      dfs.client.read.shortcircuit.streams.cache.expiry.ms
      dfs.client.read.shortcircuit.streams.cache.size dfs.client.read.striped.threadpool.size
      dfs.client.read.uri.cache.enabled dfs.client.read.use.cache.priority
      dfs.client.refresh.read-block-locations.ms
      dfs.client.refresh.read-block-locations.register-automatically
      dfs.client.refresh.read-block-locations.threads dfs.client.replica.accessor.builder.classes
      dfs.client.retry.interval-ms.get-last-block-length dfs.client.retry.max.attempts
      dfs.client.retry.policy.enabled dfs.client.retry.policy.spec
      dfs.client.retry.times.get-last-block-length dfs.client.retry.window.base
      dfs.client.server-defaults.validity.period.ms dfs.client.short.circuit.num
      dfs.client.short.circuit.replica.stale.threshold.ms dfs.client.slow.io.warning.threshold.ms
      dfs.client.socket-timeout dfs.client.socket.send.buffer.size dfs.client.socketcache.capacity
      dfs.client.socketcache.expiryMsec dfs.client.test.drop.namenode.response.number
      dfs.client.use.datanode.hostname dfs.client.use.legacy.blockreader.local
      dfs.client.write.byte-array-manager.count-limit
      dfs.client.write.byte-array-manager.count-reset-time-period-ms
      dfs.client.write.byte-array-manager.count-threshold
      dfs.client.write.byte-array-manager.enabled
      dfs.client.write.exclude.nodes.cache.expiry.interval.millis
      dfs.client.write.max-packets-in-flight dfs.client.write.recover.lease.on.close.exception
      dfs.cluster.administrators dfs.content-summary.limit dfs.content-summary.sleep-microsec
      dfs.data.transfer.client.tcpnodelay dfs.data.transfer.max.packet.size
      dfs.data.transfer.protection dfs.data.transfer.saslproperties.resolver.class
      dfs.data.transfer.server.tcpnodelay dfs.datanode.address
      dfs.datanode.available-space-volume-choosing-policy.balanced-space-preference-fraction
      dfs.datanode.available-space-volume-choosing-policy.balanced-space-threshold
      dfs.datanode.balance.bandwidthPerSec dfs.datanode.balance.max.concurrent.moves
      dfs.datanode.block-pinning.enabled dfs.datanode.block.id.layout.upgrade.threads
      dfs.datanode.bp-ready.timeout dfs.datanode.cache.revocation.polling.ms
      dfs.datanode.cache.revocation.timeout.ms dfs.datanode.cached-dfsused.check.interval.ms
      dfs.datanode.data.dir dfs.datanode.data.dir.perm dfs.datanode.directoryscan.interval
      dfs.datanode.directoryscan.threads dfs.datanode.directoryscan.throttle.limit.ms.per.sec
      dfs.datanode.disk.check.min.gap dfs.datanode.disk.check.timeout dfs.datanode.dns.interface
      dfs.datanode.dns.nameserver dfs.datanode.drop.cache.behind.reads
      dfs.datanode.drop.cache.behind.writes dfs.datanode.du.reserved
      dfs.datanode.du.reserved.calculator dfs.datanode.du.reserved.pct
      dfs.datanode.ec.reconstruction.stripedread.buffer.size
      dfs.datanode.ec.reconstruction.stripedread.timeout.millis
      dfs.datanode.ec.reconstruction.threads dfs.datanode.ec.reconstruction.xmits.weight
      dfs.datanode.failed.volumes.tolerated dfs.datanode.fileio.profiling.sampling.percentage
      dfs.datanode.fsdataset.factory dfs.datanode.fsdataset.volume.choosing.policy
      dfs.datanode.fsdatasetcache.max.threads.per.volume dfs.datanode.handler.count
      dfs.datanode.hostname dfs.datanode.http.address dfs.datanode.http.internal-proxy.port
      dfs.datanode.https.address dfs.datanode.ipc.address dfs.datanode.kerberos.principal
      dfs.datanode.keytab.file dfs.datanode.lazywriter.interval.sec
      dfs.datanode.lifeline.interval.seconds dfs.datanode.max.locked.memory
      dfs.datanode.max.transfer.threads dfs.datanode.metrics.logger.period.seconds
      dfs.datanode.network.counts.cache.max.size dfs.datanode.oob.timeout-ms
      dfs.datanode.outliers.report.interval dfs.datanode.parallel.volumes.load.threads.num
      dfs.datanode.peer.stats.enabled dfs.datanode.plugins dfs.datanode.ram.disk.replica.tracker
      dfs.datanode.readahead.bytes dfs.datanode.restart.replica.expiration
      dfs.datanode.scan.period.hours dfs.datanode.shared.file.descriptor.paths
      dfs.datanode.slow.io.warning.threshold.ms dfs.datanode.socket.reuse.keepalive
      dfs.datanode.socket.write.timeout dfs.datanode.sync.behind.writes
      dfs.datanode.sync.behind.writes.in.background dfs.datanode.transfer.socket.recv.buffer.size
      dfs.datanode.transfer.socket.send.buffer.size dfs.datanode.transferTo.allowed
      dfs.datanode.use.datanode.hostname dfs.default.chunk.view.size
      dfs.disk.balancer.block.tolerance.percent dfs.disk.balancer.enabled
      dfs.disk.balancer.max.disk.errors dfs.disk.balancer.max.disk.throughputInMBperSec
      dfs.disk.balancer.plan.threshold.percent dfs.disk.balancer.plan.valid.interval
      dfs.domain.socket.disable.interval.seconds dfs.domain.socket.path
      dfs.edit.log.transfer.bandwidthPerSec dfs.edit.log.transfer.timeout
      dfs.encrypt.data.overwrite.downstream.new.qop dfs.encrypt.data.transfer
      dfs.encrypt.data.transfer.algorithm dfs.encrypt.data.transfer.cipher.key.bitlength
      dfs.encrypt.data.transfer.cipher.suites dfs.ha.* dfs.heartbeat.interval dfs.hosts
      dfs.hosts.exclude dfs.http.client.failover.max.attempts
      dfs.http.client.failover.sleep.base.millis dfs.http.client.failover.sleep.max.millis
      dfs.http.client.retry.max.attempts dfs.http.client.retry.policy.enabled
      dfs.http.client.retry.policy.spec dfs.http.policy dfs.https.server.keystore.resource
      dfs.image.compress dfs.image.compression.codec
      dfs.image.transfer-bootstrap-standby.bandwidthPerSec dfs.image.transfer.bandwidthPerSec
      dfs.image.transfer.chunksize dfs.image.transfer.timeout dfs.internal.nameservices
      dfs.journalnode.* dfs.lock.suppress.warning.interval dfs.ls.limit
      dfs.metrics.percentiles.intervals dfs.metrics.session-id dfs.mover.address
      dfs.mover.kerberos.principal dfs.mover.keytab.enabled dfs.mover.keytab.file
      dfs.mover.max-no-move-interval dfs.mover.movedWinWidth dfs.mover.moverThreads
      dfs.mover.retry.max.attempts dfs.namenode.accesstime.precision dfs.namenode.acls.enabled
      dfs.namenode.audit.log.async dfs.namenode.audit.log.debug.cmdlist
      dfs.namenode.audit.log.token.tracking.id dfs.namenode.audit.loggers
      dfs.namenode.available-space-block-placement-policy.balanced-space-preference-fraction
      dfs.namenode.avoid.read.stale.datanode dfs.namenode.avoid.write.stale.datanode
      dfs.namenode.backup.address dfs.namenode.backup.dnrpc-address dfs.namenode.backup.http-address
      dfs.namenode.block-placement-policy.default.prefer-local-node
      dfs.namenode.blocks.per.postponedblocks.rescan dfs.namenode.checkpoint.*
      dfs.namenode.datanode.registration.ip-hostname-check
      dfs.namenode.decommission.blocks.per.interval dfs.namenode.decommission.interval
      dfs.namenode.decommission.max.concurrent.tracked.nodes
      dfs.namenode.delegation.key.update-interval dfs.namenode.delegation.token.always-use
      dfs.namenode.delegation.token.max-lifetime dfs.namenode.delegation.token.renew-interval
      dfs.namenode.ec.policies.max.cellsize dfs.namenode.ec.system.default.policy
      dfs.namenode.edekcacheloader.initial.delay.ms dfs.namenode.edekcacheloader.interval.ms
      dfs.namenode.edit.log.autoroll.check.interval.ms
      dfs.namenode.edit.log.autoroll.multiplier.threshold dfs.namenode.edits.asynclogging
      dfs.namenode.edits.dir dfs.namenode.edits.dir.minimum dfs.namenode.edits.dir.required
      dfs.namenode.edits.journal-plugin dfs.namenode.edits.journal-plugin.qjournal
      dfs.namenode.edits.noeditlogchannelflush dfs.namenode.enable.retrycache
      dfs.namenode.file.close.num-committed-allowed dfs.namenode.fs-limits.max-blocks-per-file
      dfs.namenode.fs-limits.max-component-length dfs.namenode.fs-limits.max-directory-items
      dfs.namenode.fs-limits.max-xattr-size dfs.namenode.fs-limits.max-xattrs-per-inode
      dfs.namenode.fs-limits.min-block-size dfs.namenode.fslock.fair
      dfs.namenode.full.block.report.lease.length.ms dfs.namenode.handler.count
      dfs.namenode.heartbeat.recheck-interval dfs.namenode.hosts.provider.classname
      dfs.namenode.http-address* dfs.namenode.http-bind-host dfs.namenode.https-address
      dfs.namenode.https-bind-host dfs.namenode.inode.attributes.provider.bypass.users
      dfs.namenode.inode.attributes.provider.class dfs.namenode.inotify.max.events.per.rpc
      dfs.namenode.invalidate.work.pct.per.iteration dfs.namenode.kerberos.internal.spnego.principal
      dfs.namenode.kerberos.principal dfs.namenode.kerberos.principal.pattern
      dfs.namenode.keytab.file dfs.namenode.lazypersist.file.scrub.interval.sec
      dfs.namenode.lease-hard-limit-sec dfs.namenode.lease-recheck-interval-ms
      dfs.namenode.legacy-oiv-image.dir dfs.namenode.lifeline.handler.count
      dfs.namenode.lifeline.handler.ratio dfs.namenode.lifeline.rpc-address
      dfs.namenode.lifeline.rpc-bind-host dfs.namenode.list.cache.directives.num.responses
      dfs.namenode.list.cache.pools.num.responses dfs.namenode.list.encryption.zones.num.responses
      dfs.namenode.list.openfiles.num.responses dfs.namenode.list.reencryption.status.num.responses
      dfs.namenode.lock.detailed-metrics.enabled dfs.namenode.maintenance.replication.min
      dfs.namenode.max-lock-hold-to-release-lease-ms dfs.namenode.max-num-blocks-to-log
      dfs.namenode.max.extra.edits.segments.retained dfs.namenode.max.full.block.report.leases
      dfs.namenode.max.objects dfs.namenode.max.op.size dfs.namenode.metrics.logger.period.seconds
      dfs.namenode.missing.checkpoint.periods.before.shutdown dfs.namenode.name.cache.threshold
      dfs.namenode.name.dir dfs.namenode.name.dir.restore dfs.namenode.num.checkpoints.retained
      dfs.namenode.num.extra.edits.retained
      dfs.namenode.path.based.cache.block.map.allocation.percent
      dfs.namenode.path.based.cache.refresh.interval.ms
      dfs.namenode.path.based.cache.retry.interval.ms dfs.namenode.plugins
      dfs.namenode.posix.acl.inheritance.enabled dfs.namenode.provided.enabled
      dfs.namenode.quota.init-threads dfs.namenode.read-lock-reporting-threshold-ms
      dfs.namenode.reconstruction.pending.timeout-sec dfs.namenode.redundancy.considerLoad
      dfs.namenode.redundancy.considerLoad.factor dfs.namenode.redundancy.interval.seconds
      dfs.namenode.reencrypt.batch.size dfs.namenode.reencrypt.edek.threads
      dfs.namenode.reencrypt.sleep.interval dfs.namenode.reencrypt.throttle.limit.handler.ratio
      dfs.namenode.reencrypt.throttle.limit.updater.ratio
      dfs.namenode.reject-unresolved-dn-topology-mapping dfs.namenode.replication.max-streams
      dfs.namenode.replication.max-streams-hard-limit dfs.namenode.replication.min
      dfs.namenode.replication.work.multiplier.per.iteration dfs.namenode.resource.check.interval
      dfs.namenode.resource.checked.volumes dfs.namenode.resource.checked.volumes.minimum
      dfs.namenode.resource.du.reserved dfs.namenode.retrycache.expirytime.millis
      dfs.namenode.retrycache.heap.percent dfs.namenode.rpc-address* dfs.namenode.rpc-bind-host
      dfs.namenode.safemode.extension dfs.namenode.safemode.min.datanodes
      dfs.namenode.safemode.replication.min dfs.namenode.safemode.threshold-pct
      dfs.namenode.secondary.http-address dfs.namenode.secondary.https-address
      dfs.namenode.servicerpc-address dfs.namenode.servicerpc-bind-host
      dfs.namenode.shared.edits.dir dfs.namenode.snapshot.capture.openfiles
      dfs.namenode.snapshot.max.limit dfs.namenode.snapshot.skip.capture.accesstime-only-change
      dfs.namenode.snapshot.skiplist.interval dfs.namenode.snapshot.skiplist.max.levels
      dfs.namenode.snapshotdiff.allow.snap-root-descendant dfs.namenode.snapshotdiff.listing.limit
      dfs.namenode.stale.datanode.interval dfs.namenode.stale.datanode.minimum.interval
      dfs.namenode.startup.delay.block.deletion.sec dfs.namenode.storageinfo.defragment.interval.ms
      dfs.namenode.storageinfo.defragment.ratio dfs.namenode.storageinfo.defragment.timeout.ms
      dfs.namenode.support.allow.format dfs.namenode.top.enabled dfs.namenode.top.num.users
      dfs.namenode.top.window.num.buckets dfs.namenode.top.windows.minutes
      dfs.namenode.upgrade.domain.factor dfs.namenode.write-lock-reporting-threshold-ms
      dfs.namenode.write.stale.datanode.ratio dfs.namenode.xattrs.enabled dfs.nameservice.id
      dfs.nameservices dfs.net.topology.impl dfs.permissions.* dfs.pipeline.ecn
      dfs.provided.aliasmap.class dfs.provided.aliasmap.inmemory.batch-size
      dfs.provided.aliasmap.inmemory.dnrpc-address dfs.provided.aliasmap.inmemory.enabled
      dfs.provided.aliasmap.inmemory.leveldb.dir dfs.provided.aliasmap.leveldb.path
      dfs.provided.aliasmap.load.retries dfs.provided.aliasmap.text.codec
      dfs.provided.aliasmap.text.delimiter dfs.provided.aliasmap.text.read.file
      dfs.provided.aliasmap.text.write.dir dfs.provided.storage.id dfs.qjm.operations.timeout
      dfs.qjournal.accept-recovery.timeout.ms dfs.qjournal.finalize-segment.timeout.ms
      dfs.qjournal.get-journal-state.timeout.ms dfs.qjournal.new-epoch.timeout.ms
      dfs.qjournal.prepare-recovery.timeout.ms dfs.qjournal.queued-edits.limit.mb
      dfs.qjournal.select-input-streams.timeout.ms dfs.qjournal.start-segment.timeout.ms
      dfs.qjournal.write-txns.timeout.ms dfs.quota.by.storage.type.enabled dfs.reformat.disabled
      dfs.replication dfs.replication.max dfs.secondary.namenode.kerberos.internal.spnego.principal
      dfs.secondary.namenode.kerberos.principal dfs.secondary.namenode.keytab.file
      dfs.short.circuit.shared.memory.watcher.interrupt.check.ms dfs.storage.policy.enabled
      dfs.stream-buffer-size dfs.trustedchannel.resolver.class dfs.use.dfs.network.topology
      dfs.user.home.dir.prefix dfs.web.authentication.filter dfs.web.authentication.kerberos.keytab
      dfs.web.authentication.kerberos.principal dfs.web.authentication.simple.anonymous.allowed
      dfs.web.ugi dfs.webhdfs.* dfs.xframe.enabled dfs.xframe.value
      """;

  private HdfsKeys() {}
}
