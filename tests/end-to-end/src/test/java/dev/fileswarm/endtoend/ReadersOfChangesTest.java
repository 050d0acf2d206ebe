package dev.fileswarm.endtoend;

import java.io.IOException;
import java.security.GeneralSecurityException;

class ReadersOfChangesTest extends VersionReadersContract {
    @Override
    void publishSecond() throws IOException, GeneralSecurityException {
        new ChainAuthor(network.trackerUrl(), folder.resolve("anna"), "anna").addEmptyFile("project", "second.txt");
        anna.run("get", "anna/project", "-o", source.toString()).expect(0);
    }

    @Override
    String treeIdEnding() {
        return "-change";
    }
}
