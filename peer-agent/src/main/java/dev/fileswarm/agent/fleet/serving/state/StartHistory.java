package dev.fileswarm.agent.fleet.serving.state;

/** Whether a server has ever worked in a folder. It is stored there, so that a restart changes no verdict. */
public enum StartHistory {
    /** Also for a new pod, and for the folder of an earlier release. The linked version may be good. */
    UNKNOWN,
    /** The linked version has failed, and none has ever answered. There is nothing to go back to. */
    FAILED,
    ANSWERED
}
