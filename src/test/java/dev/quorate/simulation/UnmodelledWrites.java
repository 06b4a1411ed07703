package dev.quorate.simulation;

import dev.quorate.ensemble.execute.ClusterWriter;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.WriteResult;

/** Fails on the writes that the simulation does not model, which no simulated scenario may need. */
interface UnmodelledWrites extends ClusterWriter {
  @Override
  default WriteResult saveForRollback(Action.SaveForRollback action) {
    throw new UnsupportedOperationException("the simulation has no adoption");
  }

  @Override
  default WriteResult adopt(Action.AdoptObject action) {
    throw new UnsupportedOperationException("nobody is adopted here");
  }

  @Override
  default WriteResult createCertificates(Action.CreateCertificates action) {
    throw new AssertionError("nobody asked for TLS");
  }

  @Override
  default WriteResult rotateCas(Action.AdvanceCaRotation action) {
    throw new AssertionError("nobody asked for TLS");
  }

  @Override
  default WriteResult copyCredentials(Action.CopyCredentials action) {
    throw new AssertionError("nobody asked for TLS");
  }

  @Override
  default WriteResult updateMetadata(Action.UpdateMetadata action) {
    throw new AssertionError("the simulation has no labels and annotations");
  }

  @Override
  default WriteResult updatePvc(Action.UpdatePvc action) {
    throw new AssertionError("the simulation has no PVC settings");
  }

  @Override
  default WriteResult deleteUnboundPvcs(Action.RecreateUnboundPvcs action) {
    throw new AssertionError("the simulation binds every PVC");
  }

  @Override
  default WriteResult expandPvc(Action.GrowClaim action) {
    throw new AssertionError("volumes keep their size here");
  }

  @Override
  default WriteResult orphanPods(Action.OrphanPods action) {
    throw new AssertionError("volumes keep their size here");
  }
}
