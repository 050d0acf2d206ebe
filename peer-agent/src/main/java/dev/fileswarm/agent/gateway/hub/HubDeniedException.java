package dev.fileswarm.agent.gateway.hub;

import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ErrorCode;
import okhttp3.Response;

/** The hub's answer 401 or 403. */
public final class HubDeniedException extends AgentException {
    private static final long serialVersionUID = 1;

    private final boolean isGated;
    private final boolean mayBeMissing;

    HubDeniedException(AgentException denial, Response response, boolean hasToken) {
        super(ErrorCode.HUB_DENIED, denial.getMessage(), denial.advice());
        String code = response.header("X-Error-Code");
        this.isGated = "GatedRepo".equals(code);
        this.mayBeMissing = "RepoNotFound".equals(code) || (response.code() == 401 && !hasToken);
    }

    public boolean isGated() {
        return isGated;
    }

    /** Whether the hub answers so for a repository that does not exist. */
    public boolean mayBeMissing() {
        return mayBeMissing;
    }
}
