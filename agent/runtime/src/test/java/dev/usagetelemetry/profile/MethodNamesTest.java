package dev.usagetelemetry.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import org.junit.jupiter.api.Test;

class MethodNamesTest {

  /** Names of methods without parameters that act. */
  private static final String ACTING =
      """
      exec openStream startAsync start close stopNow shutdown shutdownNow writeValue
      setProperty set delete deleteIfExists connect execute executeQuery run submit put
      putIfAbsent add addAll remove clear wait notifyAll exit halt stepDown bounce
      countThenZero cacheEvict tablesDrop getSession destroy destroyForcibly kill finalize
      newInstance getConnection getInputStream getAndSet getAndIncrement getOrCreate
      incrementAndGet compareAndSet createTempFile _close name_$eq $plus$eq $bang EXIT
      compareTo loadClass readAllBytes setTimeout addTime deleteIndex resetCount main setup
      log erase disable enable fork spawn complete fail finish checkout lease obtain deliver
      doStop asyncStop internalStop safeStop forceFlush doReset getConnectionFromPool nextId
      getNextId checkConnection copy enter go handle hasNextAndAdvance isClosedAndClose
      generateToken lookup makeOne mark markDead maybeClose probe process pull resolve
      signal snapshotNow throwIt use validate verify vote waitForIdle receive refresh
      register release rename renew reset restart resume save send schedule rotate store
      rebuild getNext getNewConnection getIfAbsentPut sumThenReset sizeAndReset doFinish
      tryAcquire unsafeStop syncFlush storeAll processAll startup backup onClose start0
      force_close connectionReset poolClose warmUp ping lock unlock next previousId
      getFromPool forkJoin provision quiesce heartbeat trigger recheck withdraw mint
      nextToken stopGC
      brokerStart nodeShutdown cacheClear cacheClearAll queuePurgeMessages clusterRestartNow
      indexRebuild sessionKill adminDeleteTopics consumerPause configReload pluginUnload doCommit
      tryToReconnect forceSnapshot findOrCreate getCacheOrCreate getStatusAndResetCounters
      commitAndRestartTx
      """;

  /** Names of methods without parameters that read. */
  private static final String READING =
      """
      size getName isOpen startTime runProjections stopTime closeCount readOnly
      connectTimeout connectionCount connections addresses additional runningCount settings
      putative closed starter opened getStartTime getOpenConnections getAndroidVersion
      getOrder getOrigin executorCount requireAuthentication enableUserDefinedFunctions
      query commitId loadAverage notification URL getURL writer newest stopped completed
      enabled marked failed finished isEnabled isShutdown hasNext getNextExecutionTime
      nextFireTime processRoles logDirs storeType lastReset runId getLog getJoin
      isResourceUploadEnabled getActiveSessions activeCount safeMode internalNodes copyCount
      isReadAndWriteEnabled signals votes leases isAutoCreateTopicEnable resolvedCount usage
      usedMemory marker withSecurity localNodeId keepAliveSeconds useSsl startTimeMs
      requestTimeoutMs
      keySet topologySnapshot gitCommit systemLoad serverStartTime topicDeleteCount lastStart
      currentRun timeToRestart shouldRestart cacheRemoveListener healthCheck isCreateOrUpdate
      """;

  /** Names of methods that act upon their only argument. */
  private static final String ACTING_UPON =
      """
      startTime closeCount open query parseExpression processAll withName getWriterUnsafe
      getReaderWithRepair
      extensionStart extensionStop extensionEnable extensionLoad jobRun transactionCommit
      poolSetSize topicCreateIfAbsent userAdd extensionStartAsync
      """;

  @Test
  void tells_actions_from_values() {
    assertThat(ACTING.split("\\s+")).allMatch(name -> MethodNames.hasSideEffects(name, 0));
    assertThat(READING.split("\\s+")).noneMatch(name -> MethodNames.hasSideEffects(name, 0));
    assertThat(ACTING_UPON.split("\\s+")).allMatch(name -> MethodNames.hasSideEffects(name, 1));
  }

  /** They compute what they return, so no field of the same name tells that they read. */
  @Test
  void two_hundred_accessors_of_real_servers_read() throws Exception {
    assertThat(contentOf(getClass().getResource("/accessors.txt")).lines())
        .hasSize(200)
        .noneMatch(accessor ->
            MethodNames.hasSideEffects(accessor.substring(accessor.indexOf('#') + 1), 0));
  }

  @Test
  void a_lookup_by_name_or_type_reads() {
    assertThat(MethodNames.hasSideEffects("resolveDependency", 1)).isFalse();
    assertThat(MethodNames.hasSideEffects("resolveDependency", 0)).isTrue();
    assertThat(MethodNames.hasSideEffects("log", 1)).isFalse();
    assertThat(MethodNames.hasSideEffects("partitionLog", 1)).isFalse();
    assertThat(MethodNames.hasSideEffects("nodeStartTime", 1)).isFalse();
    assertThat(MethodNames.hasSideEffects("findSnapshot", 1)).isFalse();
    assertThat(MethodNames.hasSideEffects("enableUserDefinedFunctions", 1)).isTrue();
  }
}
